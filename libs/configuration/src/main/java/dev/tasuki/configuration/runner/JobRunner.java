package dev.tasuki.configuration.runner;

import java.util.List;
import java.util.Optional;

/**
 * Runs each script in a Kubernetes Job of its own.
 *
 * @param cpuMillis if absent, that of the template, or a default
 * @param memoryMib likewise
 */
public record JobRunner(
    String namespace, Source source, Optional<Long> cpuMillis, Optional<Long> memoryMib)
    implements RunnerPlace {
  /** What the Job's pod is made from. */
  public sealed interface Source {}

  /** An image that is pinned by its digest. The identity gives the service account. */
  public record FromImage(String image, List<RunnerVolume> volumes) implements Source {
    public FromImage {
      volumes = List.copyOf(volumes);
    }

    /** Returns what to mount. A reading identity gets no Secret, and cannot write to a claim. */
    public List<RunnerVolume> volumesFor(RunnerIdentity identity) {
      return identity.reads()
          ? volumes.stream().flatMap(volume -> volume.forReading().stream()).toList()
          : volumes;
    }
  }

  /** The pod template of a workload, with its service account, variables and volumes. */
  public record FromTemplate(RunnerWorkload workload) implements Source {}

  @Override
  public String key() {
    return "job";
  }

  @Override
  public boolean hasApplicationIdentity() {
    return source instanceof FromTemplate;
  }
}
