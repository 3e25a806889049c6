package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Optional;

/** Why a step waits for a responder, and what responders have decided about it. */
@JsonFields
public final class HoldMemory {
  private Optional<Hold> hold = Optional.empty();
  private int holds;
  private Optional<String> skippedBy = Optional.empty();
  private Optional<Signed<CommandRecord>> pass = Optional.empty();
  private boolean ordered;
  private Optional<String> reread = Optional.empty();

  /** Whether a responder has answered a hold with {@code done}. */
  private boolean doneByHand;

  public boolean doneByHand() {
    return doneByHand;
  }

  public void doByHand() {
    doneByHand = true;
  }

  public Optional<Hold> current() {
    return hold;
  }

  /** How often the step has been held, which is the revision of its latest hold. */
  public int count() {
    return holds;
  }

  void open(Hold why) {
    hold = Optional.of(why);
    holds = why.revision();
  }

  /** Keeps the revision, so that a command which a responder is just sending still counts. */
  public void reword(Text why) {
    hold =
        hold.map(it ->
            new Hold(
                it.revision(), it.kind(), it.code(), why, it.unknown(), it.ways(), it.since()));
  }

  public void close() {
    hold = Optional.empty();
  }

  public Optional<String> skippedBy() {
    return skippedBy;
  }

  public void skip(String responder) {
    skippedBy = Optional.of(responder);
  }

  /** The command by which an approver of a freeze has exempted the step. */
  public Optional<Signed<CommandRecord>> pass() {
    return pass;
  }

  public void exempt(Signed<CommandRecord> order) {
    pass = Optional.of(order);
  }

  /** Whether a responder has confirmed this undo step, if it needs confirmation. */
  public boolean undoConfirmed() {
    return ordered;
  }

  public void confirmUndo(boolean confirmed) {
    ordered = confirmed;
  }

  /** The path of the step that must run again before this one is retried. */
  public Optional<String> runsFirst() {
    return reread;
  }

  public void runFirst(Optional<String> path) {
    reread = path;
  }
}
