package dev.tasuki.protocol.journal;

/**
 * The ids of runs and incidents that the journal has, also where Temporal has lost them.
 * Thread-safe. No method fails while the journal cannot be read: runs and incidents must still
 * start.
 */
public interface UsedIds extends AutoCloseable {
  /** Where tasuki.yml configures no journal. */
  UsedIds NONE =
      new UsedIds() {
        @Override
        public Use ofRun(String id) {
          return Use.UNUSED;
        }

        @Override
        public int lastIncident(int year) {
          return 0;
        }
      };

  /** Whether the journal has the start of a run. */
  enum Use {
    USED,
    UNUSED,
    /** It is not in what could be read of the journal, and the rest could not be read. */
    UNKNOWN
  }

  /** Of a run that is no child. */
  Use ofRun(String id);

  /** The highest number of this year in what could be read of the journal; 0 if there is none. */
  int lastIncident(int year);

  @Override
  default void close() {}
}
