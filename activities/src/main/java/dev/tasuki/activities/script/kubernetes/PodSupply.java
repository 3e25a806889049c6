package dev.tasuki.activities.script.kubernetes;

import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.Reservation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Provides the container that a script runs in. */
sealed interface PodSupply permits JobSupply, WorkloadSupply {
  PlaceDescription describe();

  /** Where the container keeps a script's files; absent for the default. */
  Optional<String> stateDirectory();

  /** The digest of the image, for each of these paths that it covers. */
  default Map<String, String> inImage(List<String> paths) {
    return Map.of();
  }

  /** A running container that has the same files as the next script's will. */
  Optional<ContainerInstance> likeTheNext();

  /** Obtains a running container, and makes the reservation inside it. */
  Reservation reserve(String name, Function<ContainerInstance, Reservation> inside);

  /** Whether the container is still one that {@link #describe} stands for. */
  boolean fits(String name, ContainerInstance container);

  /** Returns the containers that may have a reservation whose name has this prefix. */
  List<ContainerInstance> candidates(String prefix);

  /** Removes the container if it was made for the reservation, and otherwise only the files. */
  void release(String name, Runnable removeFiles);
}
