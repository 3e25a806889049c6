package dev.tasuki.testing;

/**
 * The parts of the long suite, as JUnit tags. {@code .ci/long} reads their names from this file. A
 * class with such a tag also runs in {@code .ci/run}, except for what is {@link OnlyInLongSuite}.
 */
public final class LongSuite {
  public static final String KILLS = "kills";
  public static final String UPGRADE = "upgrade";
  public static final String LIBRARY = "library";
  public static final String AWS = "aws";
  public static final String CLUSTER = "cluster";
  public static final String CONTAINERS = "containers";
  public static final String POLICIES = "policies";
  public static final String METRICS = "metrics";
  public static final String IN_CLUSTER = "in-cluster";
  public static final String BUTTONS = "buttons";
  public static final String PODS = "pods";
  public static final String SITUATIONS = "situations";
  public static final String SCRIPTS = "scripts";
  public static final String SCRIPTS_KUBERNETES = "scripts-kubernetes";
  public static final String SCRIPT_EXAMPLES = "script-examples";
  public static final String STACKS = "stacks";
  public static final String SHELLS = "shells";
  public static final String GIT = "git";
  public static final String GITOPS = "gitops";
  public static final String LAYOUTS = "layouts";
  public static final String FLUX = "flux";
  public static final String INCIDENTS = "incidents";
  public static final String CONSOLE = "console";
  public static final String LOAD = "load";
  public static final String ARCHIVES = "archives";
  public static final String TEMPORAL = "temporal";
  public static final String FAILOVER = "failover";
  public static final String RANDOM = "random";
  public static final String SIMULATOR = "simulator";

  private LongSuite() {}

  /** Whether a test should play all of its cases instead of a sample. */
  public static boolean isRunning() {
    return Boolean.getBoolean("tasuki.long-suite");
  }
}
