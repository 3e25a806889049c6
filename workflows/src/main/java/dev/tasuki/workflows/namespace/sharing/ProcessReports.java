package dev.tasuki.workflows.namespace.sharing;

import java.util.List;

/** Where the processes of a namespace leave their reports for each other. */
public interface ProcessReports {
  /**
   * Those that were posted a short time ago, the oldest first.
   *
   * @throws io.grpc.StatusRuntimeException when Temporal refuses or does not answer
   */
  List<String> read();

  /** Does not wait. It has to be repeated: a report is soon forgotten. */
  void post(String report);

  /** Reports that were read elsewhere. */
  record Fixed(List<String> read) implements ProcessReports {
    @Override
    public void post(String report) {
      throw new UnsupportedOperationException("These reports are only read.");
    }
  }
}
