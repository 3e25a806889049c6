package dev.tasuki.activities.kubernetes.node;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.node.NodeLogs;
import dev.tasuki.catalogue.kubernetes.node.NodeLogs.Input;
import dev.tasuki.catalogue.kubernetes.node.NodeLogs.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks the agent of a node for its logs, once, and waits until they are stored. */
public record NodeLogsHandler(KubernetesClients clients, Uploads uploads, InstantSource clock)
    implements ObjectHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final String API = "eks.amazonaws.com/v1alpha1";
  private static final String KIND = "NodeDiagnostic";
  private static final String ON_THE_NODE = "node";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Node node = new Nodes(clients).getToChange(attempt.call(), contract().name(), input.node());
    Instant until = clock.instant().plus(input.within());
    OneObject place = place(input, attempt);
    Optional<GenericKubernetesResource> found = place.findToChange(contract().name());
    List<Text> effects = new ArrayList<>();
    effects.add(
        Text.of(
            "node.logs",
            input.node(),
            String.join(", ", input.categories()),
            artifact(input, attempt)));
    if (found.isPresent()) {
      refuseOthers(input, found.get(), attempt);
      effects.add(Text.of("node.logs.before"));
    }
    Prepared<Output> prepared =
        Prepared.awaited(
            facts(node, input, attempt),
            effects,
            () -> ask(input, place, found, attempt),
            asked -> new Outcome<>(stored(input, asked, until, attempt), true));
    // With no URL in it: what is signed is for the agent alone.
    return found.isPresent()
        ? prepared
        : prepared.rehearsedBy(
            () -> place.rehearseApply(manifest(input, ON_THE_NODE, attempt), false));
  }

  private GenericKubernetesResource ask(
      Input input, OneObject place, Optional<GenericKubernetesResource> found, Attempt attempt) {
    if (found.filter(there -> ours(there, attempt)).isPresent()) {
      return found.get();
    }
    if (found.isPresent()) {
      var _ = place.delete(found.get(), "Background", Optional.empty());
    }
    String destination =
        input.bucket().isEmpty()
            ? ON_THE_NODE
            : uploads.url(attempt.call().target(), input.bucket(), key(input, attempt));
    return place.apply(manifest(input, destination, attempt), false);
  }

  private Output stored(
      Input input, GenericKubernetesResource asked, Instant until, Attempt attempt) {
    OneObject place = place(input, attempt);
    String uid = asked.getMetadata().getUid();
    while (true) {
      Optional<GenericKubernetesResource> now =
          place.find().filter(there -> there.getMetadata().getUid().equals(uid));
      if (now.isEmpty()) {
        throw unknown(input, Text.of("node.logs.deleted"));
      }
      SortedMap<String, Object> end = Tree.map(capture(now.get()), "state", "completed");
      if (!end.isEmpty()) {
        String reason = Tree.text(end, "reason");
        return new Output(
            reason.equals("Success"),
            FlatFields.text(reason, 64),
            FlatFields.message(Tree.text(end, "message")),
            artifact(input, attempt).english(),
            uid);
      }
      if (clock.instant().isAfter(until)) {
        throw unknown(input, Text.of("node.logs.late", input.within().toSeconds()));
      }
      boolean running = !Tree.map(capture(now.get()), "state", "running").isEmpty();
      attempt.progress(
          Map.of(),
          Text.of(
              "node.logs.state",
              input.node(),
              running ? Text.of("node-logs.packing") : Text.of("node-logs.waiting")));
      attempt.pause(BETWEEN_LOOKS);
    }
  }

  private static RunbookException unknown(Input input, Text why) {
    return new RunbookException(
        RunbookError.OUTCOME_UNKNOWN, Text.of("node.logs.state", "\"" + input.node() + "\"", why));
  }

  private OneObject place(Input input, Attempt attempt) {
    return new OneObject(clients, attempt, new ObjectPlace(API, KIND, "", input.node()));
  }

  private static boolean ours(GenericKubernetesResource found, Attempt attempt) {
    return attempt.call().made(Metadata.annotation(found, NodeLogs.ASKED_ANNOTATION));
  }

  private static void refuseOthers(Input input, GenericKubernetesResource found, Attempt attempt) {
    boolean ended = Tree.at(capture(found), "state", "completed").isPresent();
    if (!ended && !ours(found, attempt)) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("node.logs.busy", input.node()));
    }
  }

  private static SortedMap<String, Object> capture(GenericKubernetesResource found) {
    return Tree.maps(found, "status", "captureStatuses").stream()
        .filter(capture -> Tree.text(capture, "type").equals("Log"))
        .findFirst()
        .orElseGet(TreeMap::new);
  }

  private static Map<String, Object> manifest(Input input, String destination, Attempt attempt) {
    return Map.of(
        "apiVersion",
        API,
        "kind",
        KIND,
        "metadata",
        Map.of(
            "name",
            input.node(),
            // Made, or met with a conflict: never written over.
            "resourceVersion",
            OneObject.NO_VERSION,
            "annotations",
            Map.of(NodeLogs.ASKED_ANNOTATION, attempt.call().token())),
        "spec",
        Map.of("logCapture", Map.of("destination", destination, "categories", input.categories())));
  }

  private static SortedMap<String, Object> facts(Node node, Input input, Attempt attempt) {
    SortedMap<String, Object> facts = Nodes.identity(node);
    facts.put(NodeLogs.DESTINATION, artifact(input, attempt).english());
    return facts;
  }

  private static Text artifact(Input input, Attempt attempt) {
    return input.bucket().isEmpty()
        ? Text.of(
            "fact.logs.on-node",
            "/var/log/support/%s-logs.tar.gz".formatted(input.node()),
            input.node())
        : Text.literal("s3://%s/%s".formatted(input.bucket(), key(input, attempt)));
  }

  private static String key(Input input, Attempt attempt) {
    return "%s%s-%s.tar.gz".formatted(input.prefix(), input.node(), attempt.call().token());
  }
}
