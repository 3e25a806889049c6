package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The runbook that Tasuki ships, with the contracts that it ships, walked by the machine. */
final class ShippedNodeReplaceTest {
  private static final PinnedRunbook SHIPPED =
      Library.load(List.of(), StandardCatalogue.get()).find("node-replace").orElseThrow().pin();

  private static SortedMap<String, Object> tree(String json) {
    return Json.tree(Json.read(json, TreeMap.class));
  }

  private static SortedMap<String, Object> node(String name, boolean ready) {
    SortedMap<String, Object> node =
        tree("{\"labels\":{},\"conditions\":{},\"instanceId\":\"i-1\"}");
    node.putAll(
        Map.of(
            "name",
            name,
            "uid",
            "uid-" + name,
            "ready",
            ready,
            "readySince",
            "2026-01-05T08:00:00Z"));
    return node;
  }

  /** A list of nodes, in which those that are not ready come first; also as the guard keeps it. */
  private static SortedMap<String, Object> nodes(List<String> notReady, String... ready) {
    List<Object> items = new ArrayList<>();
    notReady.forEach(name -> items.add(node(name, false)));
    List.of(ready).forEach(name -> items.add(node(name, true)));
    return new TreeMap<>(Map.of("items", items, "all", items.size(), "ill", notReady.size()));
  }

  private static SortedMap<String, Object> fleet(boolean firstReady) {
    return firstReady
        ? nodes(List.of(), "n1", "n2", "n3", "n4", "n5")
        : nodes(List.of("n1"), "n2", "n3", "n4", "n5");
  }

  private static SortedMap<String, Object> parameters() {
    SortedMap<String, Object> parameters = new TreeMap<>();
    parameters.put("node", "n1");
    parameters.put("patience", "PT10S");
    parameters.put("steady", "PT10S");
    return parameters;
  }

  private static World world(Mode mode) {
    return world(mode, fleet(false));
  }

  /** The nodes are listed at the start, three times by the guard, and before the termination. */
  private static World world(Mode mode, SortedMap<String, Object> fleet) {
    World world =
        new World(SHIPPED, mode, parameters())
            .says("kubernetes.drain-plan", tree("{\"evictsCount\":2,\"obstacles\":[]}"));
    for (int i = 0; i < 5; i++) {
      world.says("kubernetes.list", fleet);
    }
    return world;
  }

  private static World ill(Mode mode) {
    World world = world(mode);
    for (int i = 0; i < 12; i++) {
      world.says("kubernetes.get", node("n1", false));
    }
    return world;
  }

  private static SortedMap<String, Object> drained(boolean blocked) {
    SortedMap<String, Object> output = new TreeMap<>();
    SortedMap<String, Object> pod =
        tree("{\"namespace\":\"shop\",\"pod\":\"api-1\",\"reason\":\"budget api\"}");
    output.put("blocked", blocked ? List.of(pod) : List.of());
    return output;
  }

  private static SortedMap<String, Object> whole() {
    return nodes(List.of(), "n2", "n3", "n4", "n5", "n6");
  }

  @Test
  void aNodeThatStaysUnhealthyIsReplacedOnceAPersonAgrees() {
    World world = ill(Mode.EXECUTE).says("kubernetes.drain-node", drained(false));
    for (int i = 0; i < 5; i++) {
      world.says("kubernetes.list", whole());
    }
    world.go().pass(Duration.ofSeconds(30)).askedAt("replace", 1).hasRan();
    assertThat(world.view().open().approvals().getFirst().steps()).hasSize(3);
    world.approve(World.HANAKO).pass(Duration.ofMinutes(1));
    world.hasRan("cordon", "drain", "terminate").ended(RunState.DONE);
    assertThat(world.view().steps()).noneMatch(step -> step.detail().contains("guards are read"));
  }

  /** The Node object of an earlier replacement is in the first list and vanishes later. */
  @Test
  void anOldNodeThatLingersAtTheBeginningIsNotMissedAtTheEnd() {
    SortedMap<String, Object> lingering =
        nodes(List.of("old", "n1"), "n2", "n3", "n4", "n5", "n7", "n8", "n9", "n10");
    SortedMap<String, Object> after =
        nodes(List.of(), "n2", "n3", "n4", "n5", "n7", "n8", "n9", "n10", "n6");
    World world = world(Mode.EXECUTE, lingering);
    for (int i = 0; i < 12; i++) {
      world.says("kubernetes.get", node("n1", false)).says("kubernetes.list", after);
    }
    world
        .says("kubernetes.drain-node", drained(false))
        .go()
        .pass(Duration.ofSeconds(30))
        .approve(World.HANAKO)
        .pass(Duration.ofMinutes(1))
        .ended(RunState.DONE);
  }

  @Test
  void aNodeThatRecoversIsLeftAlone() {
    world(Mode.EXECUTE)
        .says("kubernetes.get", node("n1", true))
        .go()
        .hasRan()
        .ended(RunState.NO_ACTION);
  }

  @Test
  void diagnoseAsksNobody() {
    ill(Mode.DIAGNOSE).go().pass(Duration.ofSeconds(30)).hasRan().ended(RunState.DONE);
  }

  @Test
  void aDrainThatCouldEvictNothingIsNotShownAsIfTheNodeHadBeenEmpty() {
    World world =
        ill(Mode.EXECUTE)
            .answers("kubernetes.drain-node", new ActionAnswer(drained(true), false))
            .go()
            .pass(Duration.ofSeconds(30))
            .approve(World.HANAKO);
    assertThat(world.view().steps())
        .filteredOn(step -> step.path().endsWith("drain"))
        .singleElement()
        .satisfies(step -> assertThat(step.detail()).isEqualTo("this step changed nothing"));
  }

  @Test
  void podsThatABudgetKeepsHoldTheRunAndRetryDrainsAgain() {
    World world =
        ill(Mode.EXECUTE)
            .says("kubernetes.drain-node", drained(true))
            .says("kubernetes.list", fleet(false))
            .says("kubernetes.drain-node", drained(false))
            .go()
            .pass(Duration.ofSeconds(30))
            .approve(World.HANAKO)
            .hasRan("cordon", "drain");
    assertThat(world.view().progress().wrong()).contains("shop/api-1 (budget api)");
    String held = world.view().open().held().getFirst().path();
    world.retry(held).hasRan("cordon", "drain", "drain", "terminate");
  }

  @Test
  void anAbortOfTheBlockedDrainUncordonsTheNode() {
    World world =
        ill(Mode.EXECUTE)
            .hangs("kubernetes.drain-node")
            .go()
            .pass(Duration.ofSeconds(30))
            .approve(World.HANAKO)
            .abort("", true)
            .hasRan("cordon", "drain");
    world
        .ends(
            "kubernetes.drain-node",
            CallFailure.reported(RunbookError.CANCELLED, Text.unkeyed("stopped")))
        .hasRan("cordon", "drain", "cordon/undo")
        .ended(RunState.ABORTED);
  }
}
