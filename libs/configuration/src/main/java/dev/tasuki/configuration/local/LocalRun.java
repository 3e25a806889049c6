package dev.tasuki.configuration.local;

import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What {@code tasuki run} hands to its worker and its starter, beside the tasuki.yml that it has
 * generated for their ports and keys. No key of a tasuki.yml can say any of this, so no server gets
 * a runner on its own machine, or a user who approves alone.
 *
 * @param user the name of the only user, without {@link Person#LOCAL}
 * @param settings the team's tasuki.yml, which declares runners, systems and plug-ins
 * @param directory in which scripts of the runner {@code local} run
 * @param scriptState the folder that holds their state
 * @param runbooks the ids of the runbook and its child runbooks
 * @param groups those that the runbooks name; the user is the only member of each
 * @param aborting whether the run is to be aborted, so that no further change may begin
 */
public record LocalRun(
    String user,
    Optional<String> settings,
    String directory,
    String scriptState,
    List<String> runbooks,
    List<String> groups,
    List<Cluster> clusters,
    Optional<AwsAccount> account,
    boolean aborting) {
  /** The environment variable that names a file with this record as JSON. */
  public static final String VARIABLE = "TASUKI_LOCAL_RUN";

  public LocalRun {
    runbooks = List.copyOf(runbooks);
    groups = List.copyOf(groups);
    clusters = List.copyOf(clusters);
  }

  /**
   * A cluster, as the user's kubeconfig reaches it.
   *
   * @param kubeconfig the files to merge; in them, {@code context} is the current one
   * @param region of an EKS cluster; otherwise empty
   */
  public record Cluster(
      String name,
      List<String> kubeconfig,
      String context,
      Optional<String> eksName,
      String region) {
    public Cluster {
      kubeconfig = List.copyOf(kubeconfig);
    }
  }

  /** The account to which the user's credentials belong. */
  public record AwsAccount(String name, String id, String region, Optional<String> endpoint) {}

  /** Reads the file that {@link #VARIABLE} names. */
  public static LocalRun read(Path file) {
    try {
      return Json.read(Files.readString(file), LocalRun.class);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ", which " + VARIABLE + " names", e);
    }
  }
}
