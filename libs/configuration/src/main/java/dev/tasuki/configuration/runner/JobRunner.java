package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs each script in a Kubernetes Job of its own.
 *
 * @param cpuMillis if absent, that of the template, or a default
 * @param memoryMib likewise
 * @param labels of the pod, which gets only those of a template's that a mesh reads
 */
public record JobRunner(
    String namespace,
    Source source,
    Optional<Long> cpuMillis,
    Optional<Long> memoryMib,
    SortedMap<String, String> labels)
    implements RunnerPlace {
  public JobRunner {
    labels = SortedMaps.copyOf(labels);
  }

  /** What the Job's pod is made from. */
  public sealed interface Source {}

  /** An image that is pinned by its digest. The identity gives the service account. */
  public record FromImage(
      String image, List<RunnerVolume> volumes, Optional<Long> runAsUser, Optional<Long> fsGroup)
      implements Source {
    public FromImage {
      volumes = List.copyOf(volumes);
    }

    /** One that leaves the owners of its volumes alone. */
    public FromImage(String image, List<RunnerVolume> volumes, Optional<Long> runAsUser) {
      this(image, volumes, runAsUser, Optional.empty());
    }

    /** Returns what to mount. A reading identity gets no Secret, and cannot write to a claim. */
    public List<RunnerVolume> volumesFor(RunnerIdentity identity) {
      return identity.reads()
          ? volumes.stream().flatMap(volume -> volume.forReading().stream()).toList()
          : volumes;
    }
  }

  /**
   * The pod template of a workload, with its service account, variables and volumes.
   *
   * @param keep the init containers and sidecars that run too
   */
  public record FromTemplate(RunnerWorkload workload, List<String> keep) implements Source {
    public FromTemplate {
      keep = List.copyOf(keep);
    }
  }

  @Override
  public String key() {
    return "job";
  }

  @Override
  public boolean hasApplicationIdentity() {
    return source instanceof FromTemplate;
  }
}
