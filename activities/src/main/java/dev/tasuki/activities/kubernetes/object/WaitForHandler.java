package dev.tasuki.activities.kubernetes.object;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.Kind;
import dev.tasuki.catalogue.kubernetes.ReviewedKinds;
import dev.tasuki.catalogue.kubernetes.WaitFor.Input;
import dev.tasuki.catalogue.kubernetes.WaitFor.Output;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Looks at an object until it is as asked for. */
public record WaitForHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final String BEGAN = "began";
  private static final String GONE = "gone";

  @Override
  public Output read(Input input, Attempt attempt) {
    OneObject object = OneObject.toRead(clients, attempt, place(input));
    Instant began = began(attempt);
    Instant until = began.plus(input.within());
    Optional<Instant> since = Optional.empty();
    while (true) {
      Optional<GenericKubernetesResource> read = ofThatUid(input, object.find());
      Instant now = clock.instant();
      String is = is(input, read);
      String wanted = input.gone() ? GONE : input.value();
      since = is.equals(wanted) ? since.or(() -> Optional.of(now)) : Optional.empty();
      if (since.filter(first -> !first.plus(input.stableFor()).isAfter(now)).isPresent()) {
        return output(read, Duration.between(began, now));
      }
      Text stands =
          Text.of("wait.state", place(input).shown(), what(input), AnswerLimits.text(is), wanted);
      if (!now.isBefore(until)) {
        Text last =
            since.isPresent()
                ? Text.of("wait.not-yet-stable", stands, input.stableFor().toSeconds())
                : stands;
        throw new RunbookException(
            RunbookError.STEP_LATE, Text.of("wait.late", last, input.within().toSeconds()));
      }
      attempt.progress(Map.of(BEGAN, began.toString()), AnswerLimits.text(stands));
      attempt.pause(BETWEEN_LOOKS);
    }
  }

  @Override
  public Look look(Input input, Attempt attempt) {
    var _ = what(input);
    return ReadingHandler.super.look(input, attempt);
  }

  /** A lost attempt's waiting counts. */
  private Instant began(Attempt attempt) {
    return attempt
        .call()
        .hint()
        .map(hint -> FlatFields.moment(Tree.text(hint, BEGAN)))
        .filter(moment -> moment.isAfter(Instant.EPOCH))
        .orElseGet(clock::instant);
  }

  private ObjectPlace place(Input input) {
    Optional<String> whole = ReviewedKinds.wholeVersion(input.apiVersion(), input.kind());
    if (whole.isPresent()) {
      return new ObjectPlace(whole.get(), input.kind(), input.namespace(), input.name());
    }
    Kind kind = Kinds.known(contract().name(), input.kind());
    if (kind.namespaced() == input.namespace().isEmpty()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          kind.namespaced()
              ? Text.of("wait.needs-namespace", kind.word())
              : Text.of("wait.no-namespace", kind.word(), input.namespace()));
    }
    return ObjectPlace.of(kind, input.namespace(), input.name());
  }

  /** Matches by UID, because a StatefulSet's replacement pod has the same name but a new UID. */
  private Optional<GenericKubernetesResource> ofThatUid(
      Input input, Optional<GenericKubernetesResource> found) {
    Optional<String> uid = found.map(there -> there.getMetadata().getUid());
    if (input.uid().isEmpty() || uid.equals(Optional.of(input.uid()))) {
      return found;
    }
    if (input.gone()) {
      return Optional.empty();
    }
    String shown = place(input).shown();
    throw new RunbookException(
        RunbookError.TARGET_NOT_FOUND,
        uid.map(other -> Text.of("wait.other-uid", shown, other, input.uid()))
            .orElseGet(() -> Text.of("wait.never-again", shown, input.uid())));
  }

  /** Describes what the step waits for. The input must name exactly one thing. */
  private static Text what(Input input) {
    List<Text> asked =
        Stream.of(
                input.gone() ? Text.of("wait.for-existence") : Text.EMPTY,
                input.condition().isEmpty()
                    ? Text.EMPTY
                    : Text.of("wait.for-condition", input.condition()),
                Text.literal(input.field()))
            .filter(text -> !text.isEmpty())
            .toList();
    if (asked.size() != 1) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("wait.one-thing", asked.size()));
    }
    return asked.getFirst();
  }

  private static String is(Input input, Optional<GenericKubernetesResource> read) {
    var _ = what(input);
    if (read.isEmpty()) {
      return input.gone() ? GONE : "(there is none)";
    }
    SortedMap<String, Object> tree = new TreeMap<>(read.get().getAdditionalProperties());
    if (input.gone()) {
      return "there";
    }
    if (!input.condition().isEmpty()) {
      return Tree.maps(tree, "status", "conditions").stream()
          .filter(condition -> Tree.text(condition, "type").equals(input.condition()))
          .map(condition -> Tree.text(condition, "status"))
          .findFirst()
          .orElse("not reported");
    }
    return Tree.text(tree, input.field().split("\\.", -1));
  }

  private static Output output(Optional<GenericKubernetesResource> read, Duration took) {
    return new Output(
        read.map(object -> object.getMetadata().getUid()).orElse(""),
        read.map(object -> object.getMetadata().getResourceVersion()).orElse(""),
        took.toMillis());
  }
}
