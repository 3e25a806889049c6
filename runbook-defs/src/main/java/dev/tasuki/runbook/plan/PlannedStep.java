package dev.tasuki.runbook.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;
import java.util.Optional;

/**
 * One line of a plan.
 *
 * @param depth how deep it stands, from 0
 * @param step its name; empty for what is no step, such as a phase or a case
 * @param title for users; empty if it has none
 * @param words what it does, by {@link Kind}
 * @param when the condition without which it is skipped
 * @param whenInWords tells users that the step or case has a condition; otherwise empty
 * @param risk of an action, in one word
 * @param target where it works, if that is not the run's target
 * @param gate the approval request that is asked before it
 * @param undo what takes it back: an action, or {@code ""} where the lines below say it
 * @param noUndoText why nothing takes it back
 * @param calls which of an action's calls it is, such as {@code eks UpdateNodegroupVersion}; empty
 *     where the action is only one
 * @param locks that are taken before the first change in it
 * @param guards that are looked at before each disruptive change in it
 */
public record PlannedStep(
    int depth,
    Kind kind,
    String step,
    String title,
    List<String> words,
    Optional<String> when,
    Optional<String> risk,
    Optional<String> target,
    Optional<String> gate,
    Optional<String> undo,
    @WithEnglish("noUndo") Optional<Text> noUndoText,
    Optional<String> calls,
    List<String> locks,
    List<String> guards,
    String whenInWords) {
  /** The kind of a plan line. Each constant documents the line's arguments. */
  public enum Kind {
    /** Its name. */
    @JsonProperty("phase")
    PHASE,
    /** Its name; of a read that waits also the condition, how long, and how stable if it is. */
    @JsonProperty("action")
    ACTION,
    /** The runbook; the mode if one is written. */
    @JsonProperty("run")
    RUN,
    /** Its id. */
    @JsonProperty("block")
    BLOCK,
    /** Without a name: what covers the whole runbook. */
    @JsonProperty("steps")
    GROUP,
    /** The item's name, the list, how many at once. */
    @JsonProperty("foreach")
    LOOP,
    @JsonProperty("parallel")
    PARALLEL,
    @JsonProperty("choose")
    CHOOSE,
    /** Its condition. */
    @JsonProperty("case")
    CASE,
    @JsonProperty("otherwise")
    OTHERWISE,
    /** The respondents, the prompt, and the timeout if there is one. */
    @JsonProperty("ask")
    ASK,
    /** Name and type of a field. */
    @JsonProperty("field")
    FIELD,
    /** What is to be ticked. */
    @JsonProperty("check")
    CHECK,
    /** How long, or until when. */
    @JsonProperty("wait")
    WAIT,
    /** Name and expression. */
    @JsonProperty("set")
    SET,
    /** The condition, and what is said if it does not hold. */
    @JsonProperty("assert")
    ASSERT,
    /** Outcome, message; what is proposed next. */
    @JsonProperty("finish")
    FINISH,
    /** The steps below take back the one above. */
    @JsonProperty("undo")
    UNDO,
    /** The steps below run when the one above is left. */
    @JsonProperty("finally")
    FINALLY
  }

  public PlannedStep {
    words = List.copyOf(words);
    locks = List.copyOf(locks);
    guards = List.copyOf(guards);
  }
}
