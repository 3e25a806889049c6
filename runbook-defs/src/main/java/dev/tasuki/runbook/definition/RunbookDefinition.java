package dev.tasuki.runbook.definition;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.values.json.LeavesOutEmpty;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A runbook.
 *
 * @param id kebab-case; also the Temporal workflow type
 * @param category empty if it has none
 * @param owner group that answers for it, with {@code @}; empty if it names none
 * @param draft present only while it awaits its author's review, so other runbooks keep their
 *     digests
 * @param symptoms what users see, in their words; the search reads them
 * @param maxDuration running time without waits, users and holds
 * @param cover locks, guards and {@code finally} of the whole body; it has no gate and no target
 * @param premise guards that say what must still be true for the run to be worth anything; read
 *     anew before approvers are asked, once they have answered, and before the first changes
 * @param temporary the temporary measure that an open run is there to end; a template over {@code
 *     params}
 * @param outputs name → expression, evaluated when the body reaches its end
 * @param body one phase {@code STEPS}, or the phases that the author wrote, in their fixed order
 */
@LeavesOutEmpty
public record RunbookDefinition(
    String id,
    String title,
    String category,
    String owner,
    Optional<String> summary,
    Optional<Boolean> draft,
    List<String> symptoms,
    TargetKind target,
    Duration maxDuration,
    List<Parameter> parameters,
    List<Trigger> triggers,
    Cover cover,
    List<GuardUse> premise,
    Optional<Template> temporary,
    SortedMap<String, Expression> outputs,
    List<Phase> body) {
  public RunbookDefinition {
    draft = draft.filter(Boolean::booleanValue);
    symptoms = List.copyOf(symptoms);
    parameters = List.copyOf(parameters);
    triggers = List.copyOf(triggers);
    premise = List.copyOf(premise);
    outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    body = List.copyOf(body);
  }

  /** The same with another body. */
  public RunbookDefinition with(Cover otherCover, List<Phase> otherBody) {
    return new RunbookDefinition(
        id,
        title,
        category,
        owner,
        summary,
        draft,
        symptoms,
        target,
        maxDuration,
        parameters,
        triggers,
        otherCover,
        premise,
        temporary,
        outputs,
        otherBody);
  }

  /** Creates a definition that has no premise and ends no temporary measure. */
  public RunbookDefinition(
      String id,
      String title,
      String category,
      String owner,
      Optional<String> summary,
      TargetKind target,
      Duration maxDuration,
      List<Parameter> parameters,
      List<Trigger> triggers,
      Cover cover,
      SortedMap<String, Expression> outputs,
      List<Phase> body) {
    this(
        id,
        title,
        category,
        owner,
        summary,
        Optional.empty(),
        List.of(),
        target,
        maxDuration,
        parameters,
        triggers,
        cover,
        List.of(),
        Optional.empty(),
        outputs,
        body);
  }
}
