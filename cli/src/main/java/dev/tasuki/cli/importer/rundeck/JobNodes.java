package dev.tasuki.cli.importer.rundeck;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The nodes that a job is dispatched to, as the hosts of a runner. Each filter gets a runner of its
 * own, so that one job's commands never reach the hosts of another.
 */
final class JobNodes {
  private static final int MOST_HOSTS = 1000;
  private static final int MOST_AT_ONCE = 100;
  private static final Pattern OWN_SERVER = Pattern.compile("((host)?name:\\s*)?\"?localhost\"?|");
  private static final Pattern NAMED_BY_OPTION =
      Pattern.compile("(?:(?:host)?name:\\s*)?\"?\\$\\{(option\\.[\\w.-]+)}\"?");

  private final Job job;
  private final Draft draft;
  private final JobFields dispatch;
  private final String filter;
  private final List<DraftStep> before = new ArrayList<>();
  private String hosts = "";

  JobNodes(Job job) {
    this.job = job;
    draft = job.draft();
    dispatch = job.fields().fields("nodefilters").fields("dispatch");
    filter = filter(job.fields().fields("nodefilters"));
    job.fields().skipIf("nodeFilterEditable", isLocal() ? ".*" : "false");
    dispatch.skipIf("excludePrecedence", "true");
  }

  /** The filter in one line, also from the older form with {@code include} and {@code exclude}. */
  static String filter(JobFields filters) {
    List<String> terms = new ArrayList<>(List.of(filters.text("filter")));
    for (String side : List.of("include", "exclude")) {
      JobFields attributes = filters.fields(side);
      String sign = side.equals("exclude") ? "!" : "";
      attributes.keys().stream()
          .filter(attributes::has)
          .forEach(key -> terms.add(sign + key + ": " + attributes.text(key)));
    }
    if (filters.has("filterExclude")) {
      terms.add("!(" + filters.text("filterExclude") + ")");
    }
    return String.join(" ", terms).replaceAll("\\s+", " ").strip();
  }

  /** Whether the job runs on Rundeck's own server. */
  boolean isLocal() {
    return OWN_SERVER.matcher(filter).matches();
  }

  /** A filter that its words do not identify gets a digest, which keeps two filters apart. */
  String runner() {
    String words =
        filter.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    if (filter.matches("[a-z]{1,12}: ?[a-z0-9]+(-[a-z0-9]+)*") && words.length() <= 50) {
      return "nodes-" + words;
    }
    String digest = Json.digest(filter);
    String start = words.substring(0, Math.min(words.length(), 40));
    return ("nodes-" + start + "-" + digest.substring(digest.length() - 6)).replace("--", "-");
  }

  /** The steps that find the hosts. Without a loop there are none, and dispatch has no meaning. */
  List<DraftStep> before() {
    if (hosts.isEmpty()) {
      job.fields().skip("nodesSelectedByDefault");
      dispatch.skip("threadcount", "keepgoing", "rankOrder", "rankAttribute");
      dispatch.skip("successOnEmptyNodeFilter", "excludePrecedence");
    }
    return before;
  }

  /**
   * A loop over the hosts.
   *
   * @param concurrent whether these steps can run for several hosts at once
   */
  DraftStep loop(List<DraftStep> steps, boolean concurrent) {
    if (hosts.isEmpty()) {
      findHosts();
    }
    Map<String, Object> foreach = map("in", new DraftStep.Condition(hosts), "as", StepScope.HOST);
    String threads = dispatch.peek("threadcount").strip();
    dispatch.skipIf("threadcount", "[01]");
    if (concurrent && threads.matches("[2-9]|[1-9][0-9]{1,5}")) {
      foreach.put("at-most", Math.min(Integer.parseInt(threads), MOST_AT_ONCE));
      dispatch.skipIf("threadcount", "[0-9]{1,2}|" + MOST_AT_ONCE);
    }
    foreach.put("max", MOST_HOSTS);
    if (dispatch.flag("keepgoing")) {
      foreach.put("stop-after", MOST_HOSTS);
    }
    return new DraftStep()
        .set("id", draft.id("eachHost"))
        .set("foreach", foreach)
        .set("steps", steps);
  }

  private void findHosts() {
    job.notes().decide(draft.text("rundeck.todo.runner", runner(), DraftText.line(filter, 200)));
    boolean chosen = job.fields().isOff("nodesSelectedByDefault");
    Optional<JobOption> option = namingOption();
    if (option.isPresent() && !chosen) {
      String names = DraftText.whole(option.get().value()).orElseThrow();
      hosts = names + ".replace(',', ' ').split(' ').filter(name, name != '')";
    } else if (chosen || filter.contains("${")) {
      Map<String, Object> definition = map("type", "list", "of", "string", "max", MOST_HOSTS);
      definition.put(
          "description", draft.text("rundeck.parameter.hosts", DraftText.line(filter, 200)));
      hosts =
          "params." + draft.parameters().declareAlways("hosts of " + filter, "hosts", definition);
    } else {
      DraftStep list = DraftStep.action(draft.id("nodes"), "script.hosts", map("runner", runner()));
      before.add(list);
      hosts = "steps." + list.id() + ".hosts";
    }
    if (!dispatch.flag("successOnEmptyNodeFilter")) {
      before.add(
          new DraftStep()
              .set("assert", new DraftStep.Condition("size(" + hosts + ") > 0"))
              .set("message", draft.text("rundeck.noHosts")));
    }
    dispatch.skipIf("rankOrder", "ascending");
    hosts = "sort(" + hosts + ")";
  }

  private Optional<JobOption> namingOption() {
    Matcher named = NAMED_BY_OPTION.matcher(filter);
    return named.matches()
        ? Optional.ofNullable(
                job.variables().options.get(ContextReference.variable(named.group(1))))
            .filter(option -> !option.isSecret())
        : Optional.empty();
  }
}
