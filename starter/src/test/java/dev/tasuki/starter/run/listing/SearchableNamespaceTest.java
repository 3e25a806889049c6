package dev.tasuki.starter.run.listing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import io.grpc.Status;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.common.SearchAttributeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SearchableNamespaceTest {
  private static final NamespaceAttributes NOTHING = has(List.of());
  private static final NamespaceAttributes TAGS = has(List.of(RunTags.KEY));
  private static final NamespaceAttributes FORMER = has(RunAttributes.ALL);

  private final List<NamespaceAttributes> named = new ArrayList<>();
  private NamespaceAttributes server = TAGS;
  private int asked;
  private long nanos;

  private final SearchableNamespace namespace =
      new SearchableNamespace(
          () -> {
            asked++;
            return server;
          },
          () -> nanos);

  private static NamespaceAttributes has(List<? extends SearchAttributeKey<?>> keys) {
    SortedMap<String, IndexedValueType> types = new TreeMap<>();
    keys.forEach(key -> types.put(key.getName(), key.getValueType()));
    return new NamespaceAttributes(types);
  }

  /** Temporal, which refuses to hear of an attribute that is not among these. */
  private Function<NamespaceAttributes, String> knowing(NamespaceAttributes really) {
    return found -> {
      named.add(found);
      if (!really.types().keySet().containsAll(found.types().keySet())) {
        throw new RunbookException(
            RunbookError.INTERNAL_ERROR,
            "invalid search attribute",
            Status.INVALID_ARGUMENT.asRuntimeException());
      }
      return "answered";
    };
  }

  @Test
  void theServerIsAskedWhatItHasOnceAMinuteAndNotForEachList() {
    assertThat(namespace.ask(knowing(TAGS))).isEqualTo("answered");
    nanos += Duration.ofSeconds(59).toNanos();
    var _ = namespace.ask(knowing(TAGS));
    assertThat(asked).isEqualTo(1);

    server = NOTHING;
    nanos += Duration.ofSeconds(2).toNanos();
    var _ = namespace.ask(knowing(NOTHING));
    assertThat(asked).isEqualTo(2);
    assertThat(named).containsExactly(TAGS, TAGS, NOTHING);
    assertThat(namespace.missing()).containsExactly("TasukiTags");
  }

  @Test
  void whatIsRefusedIsSaidAgainWithTheAttributesThatThereAreNow() {
    var _ = namespace.ask(knowing(TAGS));
    server = FORMER;
    assertThat(namespace.ask(knowing(FORMER))).isEqualTo("answered");
    assertThat(named).containsExactly(TAGS, TAGS, FORMER);
    assertThat(namespace.missing()).isEmpty();
  }

  @Test
  void anAttributeThatNotAllOfTheServerKnowsYetIsLeftOut() {
    assertThat(namespace.ask(knowing(NOTHING))).isEqualTo("answered");
    assertThat(named).containsExactly(TAGS, NOTHING);
  }

  @Test
  void aServerThatDoesNotSayWhatItHasIsTakenAtItsRefusals() {
    SearchableNamespace silent =
        new SearchableNamespace(
            () -> {
              throw Status.PERMISSION_DENIED.asRuntimeException();
            },
            () -> nanos);
    assertThat(silent.ask(knowing(TAGS))).isEqualTo("answered");
    assertThat(silent.ask(knowing(NOTHING))).isEqualTo("answered");
    assertThat(silent.ask(knowing(NOTHING))).isEqualTo("answered");
    assertThat(named).containsExactly(TAGS, TAGS, NOTHING, NOTHING);
  }

  @Test
  void whatIsNoMatterOfAttributesFailsAtOnce() {
    RunbookException down =
        new RunbookException(
            RunbookError.TEMPORAL_UNREACHABLE, "down", Status.UNAVAILABLE.asRuntimeException());
    assertThatThrownBy(() ->
            namespace.ask(found -> {
              named.add(found);
              throw down;
            }))
        .isSameAs(down);
    assertThat(named).hasSize(1);
  }

  @Test
  void aQuestionNamesOnlyWhatThereIs() {
    assertThat(RunQuery.of(NOTHING).in(RunState.HELD).on("prod-a").text())
        .isEqualTo(RunQuery.of(NOTHING).text())
        .contains("TaskQueue = 'tasuki'", "'tasuki-lock'");
    assertThat(RunQuery.of(TAGS).in(RunState.HELD).text())
        .endsWith(" AND (TasukiTags = 'state:held' OR (TasukiTags IS NULL))");
    assertThat(RunQuery.of(FORMER).open().on("prod-a").text())
        .endsWith(" AND ExecutionStatus = 'Running' AND (Target = 'prod-a' OR (Target IS NULL))");
  }
}
