package dev.tasuki.starter.drill;

import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillProgress.Ending;
import dev.tasuki.incidents.drill.DrillRecord;
import dev.tasuki.incidents.drill.DrillScore;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.List;
import java.util.Optional;

/**
 * The drills of one target, one at a time. It stays open, since a score is compared a year later.
 */
@WorkflowInterface
public interface DrillWorkflow {
  String TYPE = "tasuki-drill";

  static String idOf(String target) {
    return WorkflowIds.fit(TYPE + ":" + target);
  }

  @WorkflowMethod(name = TYPE)
  void run(Played earlier);

  /** Is ignored while another drill is on, and where this one has been run. */
  @SignalMethod(name = "play")
  void play(Signed<DrillRecord> drill);

  /** Is ignored unless the word is that of the drill that is on. */
  @SignalMethod(name = "abort")
  void abort(String word, String by);

  @QueryMethod(name = "abortedBy")
  boolean abortedBy(String word);

  /** Whether the drill of this incident is on, and has said that the person is away. */
  @QueryMethod(name = "absent")
  boolean absent(String incident, String person);

  @QueryMethod(name = "drills")
  Played drills();

  /** Drills, the newest first. */
  record Played(List<DrillProgress> drills) {}

  /**
   * The input of a drill activity. Only the record is signed, so the other fields are trusted only
   * if consistent with it.
   *
   * @param inject the index of the current inject; after the timeline, the number that ran
   * @param incident empty before the first alert
   */
  record Step(Signed<DrillRecord> drill, int inject, String incident) {}

  /**
   * What came of a step.
   *
   * @param made id of the incident or run that it began; otherwise empty
   * @param ending present where the drill ends by it
   * @param leftTexts what it could not put back
   */
  record Done(
      String made,
      Optional<Ending> ending,
      @WithEnglish("left") List<Text> leftTexts,
      Optional<DrillScore> score) {
    public Done {
      leftTexts = List.copyOf(leftTexts);
    }

    static final Done NOTHING = made("");

    static Done made(String id) {
      return new Done(id, Optional.empty(), List.of(), Optional.empty());
    }

    static Done ends(DrillProgress.Why why, Text detail) {
      return new Done("", Optional.of(new Ending(why, detail)), List.of(), Optional.empty());
    }

    static Done left(List<Text> left) {
      return new Done("", Optional.empty(), left, Optional.empty());
    }
  }

  /** What the starter does for it. Each may be repeated, and fails while something is not over. */
  @ActivityInterface
  interface Steps {
    /** Whether a starter has signed it, for this target and just now. */
    @ActivityMethod(name = "tasuki.drill.admit")
    boolean admit(Signed<DrillRecord> drill);

    @ActivityMethod(name = "tasuki.drill.inject")
    Done inject(Step step);

    /** Looks whether it should end. */
    @ActivityMethod(name = "tasuki.drill.look")
    Done look(Step step);

    @ActivityMethod(name = "tasuki.drill.score")
    Done score(Step step);

    /** Tells the incident, and has its open runs take their changes back. */
    @ActivityMethod(name = "tasuki.drill.stop")
    Done stop(Step step, DrillProgress progress);

    /** Has the run of a fault take its changes back, and says what stands. */
    @ActivityMethod(name = "tasuki.drill.undo")
    Done undo(Step step, String run);

    /** Starts the run that restores after a fault. */
    @ActivityMethod(name = "tasuki.drill.restore")
    Done restore(Step step);

    /** Waits for the end of that run. */
    @ActivityMethod(name = "tasuki.drill.restored")
    Done restored(Step step, String run);
  }
}
