package dev.tasuki.runs.pause;

import dev.tasuki.runs.signed.Signed;
import java.util.List;
import java.util.Optional;

/** Keeps the board outside Temporal, so that it can be rebuilt. */
public interface SwitchboardCopies {
  /** Where tasuki.yml configures no journal. */
  SwitchboardCopies NONE =
      new SwitchboardCopies() {
        @Override
        public Copy read() {
          return Copy.NONE;
        }

        @Override
        public void keep(Switchboard board) {}
      };

  /**
   * What was kept.
   *
   * @param board the latest; absent where none was kept yet
   * @param orders that the board may lack: the pauses and freezes ordered around its time and
   *     later, or all orders if there is no board. Some of them may have been refused
   */
  record Copy(Optional<Switchboard> board, List<Signed<?>> orders) {
    public static final Copy NONE = new Copy(Optional.empty(), List.of());

    public Copy {
      orders = List.copyOf(orders);
    }
  }

  /**
   * Reads what was kept.
   *
   * @throws dev.tasuki.values.error.RunbookException if it cannot be read or verified
   */
  Copy read();

  /** Keeps a board that was in force. */
  void keep(Switchboard board);
}
