package dev.tasuki.e2e.extension;

/** One extension's part in {@link ExtensionsIT}. The methods are called in this order. */
interface ExtensionCase extends AutoCloseable {
  /** Builds the extension, and adds its settings and runbooks. Only Temporal is running. */
  void prepare(TeamInstallation team) throws Exception;

  /** Starts and approves a run, and returns while its change is under way. */
  void reachMidChange(TeamInstallation team) throws Exception;

  void whileWorkerIsDown(TeamInstallation team) throws Exception;

  /** Asserts that the change happened once, and undoes it. A new worker is running. */
  void finish(TeamInstallation team) throws Exception;

  @Override
  void close();
}
