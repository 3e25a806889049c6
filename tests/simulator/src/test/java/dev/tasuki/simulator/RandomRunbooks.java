package dev.tasuki.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** Writes the runbooks of a seed. It tries again until {@code tasuki check} accepts them. */
final class RandomRunbooks {
  static final String EQUAL_ITEMS = "['a', 'b', 'a']";

  private static final int DEEPEST = 3;

  private final SplittableRandom random;
  private final ObjectNode files = Json.mapper().createObjectNode();
  private int count;
  private int budget;

  /**
   * Where a step stands.
   *
   * @param host the expression for the host that steps work on here
   * @param receipt in an undo, the template that reads the output of its change
   */
  private record Where(
      int depth,
      boolean gated,
      boolean locked,
      boolean cleanup,
      String host,
      Optional<String> receipt) {
    Where inside(ObjectNode step) {
      return new Where(
          depth + 1, gated || step.has("gate"), locked || step.has("lock"), cleanup, host, receipt);
    }

    Where on(String other) {
      return new Where(depth, gated, locked, cleanup, other, receipt);
    }

    Where cleaning(Optional<String> of) {
      return new Where(1, gated, locked, true, host, of);
    }
  }

  private RandomRunbooks(SplittableRandom random) {
    this.random = random;
  }

  static Plan of(long seed) {
    SplittableRandom random = new SplittableRandom(seed).split();
    for (int tries = 1; ; tries++) {
      RandomRunbooks writer = new RandomRunbooks(random);
      writer.runbook("first", random.nextInt(2, 9));
      if (writer.chance(40)) {
        writer.runbook("second", 2);
      }
      if (seed % 3 == 0) {
        writer.addDiagnoses();
      }
      if (seed % 4 == 1) {
        writer.addPreviews();
      }
      if (seed % 90 >= 80) {
        writer.spoilLists();
      }
      if (seed % 6 == 4) {
        writer.addOneOff();
      }
      Plan plan = new Plan(writer.files);
      if (plan.errors.isEmpty()) {
        return seed % 4 == 1 ? writer.withTimeLimit().orElse(plan) : plan;
      }

      if (tries == 100) {
        throw new IllegalStateException(
            "The generator writes only invalid runbooks: " + plan.errors);
      }
    }
  }

  private void runbook(String id, int size) {
    int left = budget;
    budget = size;
    ObjectNode runbook = files.putObject(id);
    if (chance(70)) {
      runbook.put("lock", any("x", "x", "y"));
    }
    if (chance(6)) {
      runbook.putArray("premise").add("calm");
    }
    if (chance(5)) {
      runbook.put("max-duration", "1m");
    }
    Where top = new Where(0, false, runbook.has("lock"), false, "${params.host}", Optional.empty());
    ArrayNode steps = runbook.putArray("steps");
    while (budget > 0) {
      step(steps, top);
    }
    if (runbook.findValue("risk") != null) {
      poll(steps, top);
    }
    if (chance(35)) {
      add(steps, "end")
          .putObject("finish")
          .put("outcome", "failed")
          .put("message", "It did not help.");
    }
    if (chance(10)) {
      steps(runbook.putArray("finally"), top.cleaning(Optional.empty()));
    }
    budget = left;
  }

  /**
   * Gives the first gate at the top of the first runbook a time limit, if the checker accepts that.
   * Only the steps that change nothing stay after it.
   */
  private Optional<Plan> withTimeLimit() {
    ObjectNode timed = files.deepCopy();
    ArrayNode steps = (ArrayNode) timed.get("first").get("steps");
    for (int at = 0; at < steps.size(); at++) {
      if (steps.get(at).get("gate") instanceof ObjectNode gate) {
        gate.put("for", any("6s", "40s", "5m")).put("unchecked", "Scripts look first.");
        for (int later = steps.size() - 1; later > at; later--) {
          if (!steps.get(later).get("id").asText().matches("(poll|wait|form|end)\\d+")) {
            steps.remove(later);
          }
        }
        return Optional.of(new Plan(timed)).filter(plan -> plan.errors.isEmpty());
      }
    }
    return Optional.empty();
  }

  /** Adds a one-off run, which has only literal inputs and takes none of the others' locks. */
  private void addOneOff() {
    ArrayNode steps = files.putObject(OneOff.ID).putArray("steps");
    Where where = new Where(0, true, true, false, "a", Optional.empty());
    do {
      if (chance(50)) {
        var _ =
            chance(70)
                ? read(add(steps, "read"), where).put("evidence", "The line")
                : poll(steps, where);
      }
      ObjectNode step = add(steps, "change");
      if (chance(40)) {
        script(step, "a", "on");
        ObjectNode undo = add(step.putArray("undo"), "change");
        script(undo, "a", "off");
        List.of(step, undo).forEach(it -> it.withObject("with").remove("identity"));
      } else {
        typed(step, "a", "on", false);
        step.remove("probe");
      }
      onFailure(step, where, true);
    } while (chance(55));
  }

  /** Lets runbooks diagnose in their first step, in their premise, and in the guards of changes. */
  private void addDiagnoses() {
    for (String id : List.of("first", "second", "child")) {
      if (!(files.get(id) instanceof ObjectNode runbook)) {
        continue;
      }
      if (chance(50)) {
        ObjectNode why = runbook.withArray("steps").insertObject(0).put("id", "why");
        why.put("action", "kubernetes.diagnose").put("on-failure", "continue");
        why.putObject("with").put("namespace", namespace());
        if (chance(30)) {
          why.putObject("keep").put("pods", "result.available");
        }
      }
      if (chance(15)) {
        diagnoseIn(runbook.withArray("premise"));
      }
      for (JsonNode step : runbook.get("steps")) {
        if (step.has("gate") && step.has("action") && chance(50)) {
          diagnoseIn(step.withArray("guards"));
        }
      }
    }
  }

  /**
   * Empties the lists of some loops, and gives others equal items. No list of a cleanup is emptied,
   * because the invariants expect an effect of each undo and {@code finally}.
   */
  private void spoilLists() {
    Set<JsonNode> inCleanups = Collections.newSetFromMap(new IdentityHashMap<>());
    for (String key : List.of("undo", "finally")) {
      files.findValues(key).forEach(steps -> inCleanups.addAll(steps.findValues("foreach")));
    }
    for (JsonNode each : files.findValues("foreach")) {
      if (chance(70)) {
        String list = any("['a'].filter(it, it == run.id)", EQUAL_ITEMS);
        ((ObjectNode) each).put("in", inCleanups.contains(each) ? EQUAL_ITEMS : list);
      }
    }
  }

  /** Gives previews to scripts with a gate. The runner allows only "preview" without approval. */
  private void addPreviews() {
    for (JsonNode step : files.findParents("undo")) {
      if (step.has("gate") && step.path("action").asText().equals("script.run") && chance(80)) {
        ((ObjectNode) step).put("preview", any("preview", "preview", "preview closely"));
      }
    }
  }

  private void diagnoseIn(ArrayNode guards) {
    guards.addObject().putObject("diagnosed").put("namespace", namespace());
  }

  private String namespace() {
    List<String> doubtful = SimulatedDiagnoses.DOUBTFUL;
    return chance(50) ? "confirmed" : doubtful.get(random.nextInt(doubtful.size()));
  }

  private void steps(ArrayNode list, Where where) {
    do {
      step(list, where);
    } while (list.size() < 3 && chance(budget > 0 ? 60 : 20));
  }

  private void step(ArrayNode list, Where where) {
    budget--;
    boolean flat = where.depth >= DEEPEST || budget < -3;
    switch (random.nextInt(flat ? 11 : 20)) {
      case 0, 1 -> small(list, where);
      case 11, 12 -> {
        ObjectNode group = add(list, "group");
        steps(group.putArray("steps"), composite(group, where));
      }
      case 13, 14, 15 -> loop(add(list, "loop"), where);
      case 16, 17 -> parallel(add(list, "both"), where);
      case 18 -> choose(add(list, "choice"), where);
      case 19 -> call(list, where);
      case 2, 3 -> {
        read(add(list, "read"), where);
        change(list, where);
      }
      default -> change(list, where);
    }
  }

  /** Adds the keys that any action or group can have. */
  private Where cover(ObjectNode step, Where where) {
    if (chance(8)) {
      step.put("when", any("params.host != ''", "params.host == ''"));
    }
    if (where.cleanup) {
      return where.inside(step);
    }
    if (chance(where.gated ? 6 : 65)) {
      step.putObject("gate")
          .put("ask", "Go?")
          .put("on-denied", any("undo", "undo", "hold", "continue"));
    }
    if (chance(!where.locked || where.host.startsWith("${item") ? 50 : 6)) {
      step.put("lock", any("x", "y"));
    }
    if (chance(6)) {
      step.putArray("guards").add("calm");
    }
    if (chance(3)) {
      step.put("target", "other");
    }
    if (chance(8)) {
      steps(step.putArray("finally"), where.inside(step).cleaning(Optional.empty()));
    }
    return where.inside(step);
  }

  private Where composite(ObjectNode step, Where where) {
    if (chance(15)) {
      step.put("timeout", any("8s", "40s", "3m"));
      if (!where.cleanup) {
        step.put("on-timeout", any("hold", "continue", "undo"));
      }
    }
    return cover(step, where);
  }

  private void loop(ObjectNode step, Where where) {
    String item = "item" + count;
    ObjectNode each = step.putObject("foreach");
    each.put("in", any("['a', 'b']", "['a', 'b', 'c']")).put("as", item);
    each.put("at-most", any(1, 2, 2)).put("stop-after", any(1, 1, 3));
    if (chance(15)) {
      each.putArray("waves").add(1).add("70%");
    }
    if (chance(20) && !where.cleanup) {
      each.put("tolerate", any("1", "70%"));
    }
    if (chance(6)) {
      each.put("max", 2);
    }
    Where inside = composite(step, where);
    steps(
        step.putArray("steps"), where.receipt.isPresent() ? inside : inside.on("${" + item + "}"));
  }

  private void parallel(ObjectNode step, Where where) {
    Where inside = composite(step, where);
    ArrayNode branches = step.putArray("parallel");
    for (String host : List.of(where.host, where.receipt.isPresent() ? where.host : "c")) {
      steps(add(branches, "branch").putArray("steps"), inside.on(host));
    }
  }

  private void choose(ObjectNode step, Where where) {
    Where inside = composite(step, where);
    ObjectNode one = step.putArray("choose").addObject();
    one.put("when", any("params.host != ''", "params.host == ''")).put("title", "A case");
    steps(one.putArray("steps"), inside);
    steps(step.putArray("otherwise"), inside);
  }

  /** Runs the block or the child runbook, each of which one step may use. */
  private void call(ArrayNode list, Where where) {
    String id = any("block", "child", "child");
    if (files.has(id)) {
      change(list, where);
      return;
    }
    files.putObject(id);
    ObjectNode step = add(list, "call").put("run", id);
    step.putObject("with").put("host", where.host);
    Where inside = cover(step, where).on("${params.host}");
    if (id.equals("block")) {
      steps(
          files.putObject(id).putArray("steps"),
          where.cleanup ? inside.cleaning(where.receipt.map(_ -> "back")) : inside);
    } else {
      runbook(id, 2);
      step.put("wait", chance(85));
    }
  }

  private void change(ArrayNode list, Where where) {
    ObjectNode step = add(list, "change");
    String id = step.get("id").asText();
    Where inside = cover(step, where);
    boolean mayDisrupt = inside.gated && inside.locked;
    String host = where.receipt.isEmpty() && chance(15) ? "b" : where.host;
    String value = where.receipt.filter(_ -> chance(60)).orElseGet(() -> value(list));
    String receipt = "${steps.%s.receipt.orValue('none')}";
    if (mayDisrupt && chance(55)) {
      script(step, host, value);
      receipt = "${steps.%s.outputs.receipt.orValue('none')}";
    } else if (chance(5)) {
      step.put("action", "people.task").put("timeout", "10m");
      step.putObject("with").put("text", host).putArray("who").add("@sre");
      onFailure(step, where, false);
      return;
    } else {
      typed(step, host, value, mayDisrupt && !where.cleanup);
    }
    boolean script = step.get("action").asText().equals("script.run");
    onFailure(step, where, script || step.has("risk"));
    if (!where.cleanup) {
      undo(step, inside.on(host).cleaning(Optional.of(receipt.formatted(id))), script);
      verify(list, step, where, receipt.formatted(id));
    }
  }

  /** A constant, or the output of the read before it, which a gate may not know yet. */
  private String value(ArrayNode list) {
    String before = list.path(list.size() - 2).path("id").asText();
    return before.startsWith("read") ? "${steps." + before + ".text}" : any("on", "${run.runbook}");
  }

  private void script(ObjectNode step, String host, String value) {
    ObjectNode with = step.put("action", "script.run").putObject("with");
    with.put("runner", "hosts").put("identity", "deploy").put("host", host);
    with.put("script", "change ${VALUE} " + Hosts.CALLED);
    with.putObject("env").put("VALUE", value);
    with.putObject("outputs").put("receipt", "string");
    if (chance(40)) {
      with.put("probe", "check");
    }
    if (chance(25)) {
      step.put("timeout", "20s");
    }
  }

  private void typed(ObjectNode step, String host, String value, boolean mayDisrupt) {
    step.put("action", any("store.", "store.", "plugin.") + any("safe", "token", "probe", "ask"));
    step.putObject("with").put("host", host).put("value", value);
    if (mayDisrupt && chance(25)) {
      step.put("risk", "disruptive");
    }
    if (chance(10)) {
      step.put("timeout", any("20s", "12m"));
    }
    if (chance(8)) {
      step.putObject("keep").put("receipt", "result.receipt");
    }
    if (chance(4)) {
      step.put("evidence", "The change");
    }
    if (chance(15) && step.get("action").asText().equals("store.ask") && !step.has("keep")) {
      ObjectNode probe =
          step.putObject("probe").put("action", "store.find").put("happened", "result.ready");
      probe.putObject("with").put("host", host).put("value", value);
    }
  }

  private void onFailure(ObjectNode step, Where where, boolean disruptive) {
    if (!disruptive && chance(15)) {
      step.put("on-failure", "continue");
    } else if (!where.cleanup && chance(25)) {
      step.put("on-failure", "undo");
    }
  }

  /** Authors name the host of an undo in several ways. */
  private void undo(ObjectNode step, Where where, boolean required) {
    if (chance(12)) {
      step.putObject("undo").put("none", "It stays.");
    } else if (required || chance(40)) {
      String host =
          any("${input.host}", "${input.host}", where.host, where.host.replace("}", " + ''}"));
      steps(step.putArray("undo"), where.on(host));
    }
  }

  private void verify(ArrayNode list, ObjectNode change, Where where, String receipt) {
    if (chance(8)) {
      poll(list, where).put("give-up", "!result.ready").set("retry-from", change.get("id"));
    } else if (chance(4)) {
      String read =
          any("state." + change.get("id").asText(), receipt.replaceAll("^..|.orValue.*", ""));
      add(list, "check")
          .put("assert", read + " == 'skipped'")
          .put("message", "It is wrong.")
          .put("on-failure", "hold");
    }
  }

  private ObjectNode poll(ArrayNode list, Where where) {
    return read(add(list, "poll"), where).put("until", "result.ready").put("within", "1m");
  }

  private static ObjectNode read(ObjectNode step, Where where) {
    step.put("action", "store.get").putObject("with").put("host", where.host);
    return step;
  }

  private void small(ArrayNode list, Where where) {
    switch (random.nextInt(where.cleanup ? 8 : 9)) {
      case 0 -> add(list, "wait").put("wait", any("3s", "2m"));
      case 1 -> add(list, "set").putObject("set").put("name" + count, "params.host");
      case 2 -> {
        ObjectNode form =
            add(list, "form").putObject("ask").put("text", "Ready?").put("within", "10m");
        form.putArray("who").add("@sre");
        form.putArray("checklist").add("It is ready.");
      }
      case 3 -> poll(list, where);
      case 8 ->
          add(list, "end")
              .put("when", "params.host != ''")
              .putObject("finish")
              .put("outcome", any("done", "no-action", "refused"))
              .put("message", "Enough.");
      case 5 -> {
        String id = read(add(list, "read"), where).get("id").asText();
        add(list, "check")
            .put("assert", "steps." + id + ".ready")
            .put("message", "It is not ready.");
      }
      case 6 ->
          add(list, "look")
              .put("action", "script.read")
              .putObject("with")
              .put("runner", "hosts")
              .put("identity", "look")
              .put("host", where.host)
              .put("script", "look");
      default -> {
        read(add(list, "read"), where);
        change(list, where);
      }
    }
  }

  private ObjectNode add(ArrayNode list, String kind) {
    count++;
    return list.addObject().put("id", kind + count);
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  @SafeVarargs
  private <T> T any(T... options) {
    return options[random.nextInt(options.length)];
  }
}
