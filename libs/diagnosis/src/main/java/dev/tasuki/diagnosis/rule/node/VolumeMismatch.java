package dev.tasuki.diagnosis.rule.node;

import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Why the volume that comes nearest to a claim does not fit it.
 *
 * @param reason as the field {@code reason} of a cause has it
 */
record VolumeMismatch(String reason, Text text) {
  /** Absent if the claim's volume is to be provisioned, if no volume was read, or if one fits. */
  static Optional<VolumeMismatch> of(Cluster cluster, ApiObject claim) {
    String type = claim.text("/spec/storageClassName");
    if (!type.isEmpty()
        && cluster.lacks("StorageClass", "", type)
        && cluster
            .all("PersistentVolume")
            .noneMatch(volume -> volume.text("/spec/storageClassName").equals(type))) {
      return Optional.of(
          new VolumeMismatch("storage-class", Text.of("diagnosis.class-missing", type)));
    }
    String named = claim.text("/spec/volumeName");
    if (named.isEmpty()
        && cluster
            .find("StorageClass", "", type)
            .filter(one -> !one.text("/provisioner").equals("kubernetes.io/no-provisioner"))
            .isPresent()) {
      return Optional.empty();
    }
    Optional<List<VolumeMismatch>> nearest =
        cluster
            .all("PersistentVolume")
            .filter(volume -> named.isEmpty() || volume.name().equals(named))
            .map(volume -> between(claim, volume))
            .min(
                Comparator.comparingInt((List<VolumeMismatch> all) -> all.size())
                    .thenComparing(
                        all -> all.stream().anyMatch(one -> one.reason().equals("taken"))));
    return nearest.flatMap(all -> all.stream().findFirst());
  }

  private static List<VolumeMismatch> between(ApiObject claim, ApiObject volume) {
    List<VolumeMismatch> all = new ArrayList<>();
    String type = claim.text("/spec/storageClassName");
    String offeredType = volume.text("/spec/storageClassName");
    if (!type.equals(offeredType)) {
      Text text = Text.of("diagnosis.volume-class", volume, offeredType, type);
      all.add(new VolumeMismatch("storage-class", text));
    }
    List<String> modes = ApiFields.texts(claim.at("/spec/accessModes"));
    List<String> offered = ApiFields.texts(volume.at("/spec/accessModes"));
    if (!offered.containsAll(modes)) {
      Text text =
          Text.of(
              "diagnosis.volume-modes",
              volume,
              String.join(", ", offered),
              String.join(", ", modes));
      all.add(new VolumeMismatch("access-mode", text));
    }
    String size = claim.text("/spec/resources/requests/storage");
    String capacity = volume.text("/spec/capacity/storage");
    if (ApiFields.quantity(size) > ApiFields.quantity(capacity)) {
      Text text = Text.of("diagnosis.volume-size", volume, capacity, size);
      all.add(new VolumeMismatch("capacity", text));
    }
    if (!LabelSelectors.fits(claim.at("/spec/selector"), volume.labels())) {
      all.add(new VolumeMismatch("selector", Text.of("diagnosis.volume-labels", volume)));
    }
    String mode = claim.at("/spec/volumeMode").asText("Filesystem");
    if (!mode.equals(volume.at("/spec/volumeMode").asText("Filesystem"))) {
      all.add(new VolumeMismatch("volume-mode", Text.of("diagnosis.volume-mode", volume, mode)));
    }
    String holder =
        volume.text("/spec/claimRef/namespace") + "/" + volume.text("/spec/claimRef/name");
    if (volume.text("/status/phase").equals("Released")) {
      all.add(new VolumeMismatch("taken", Text.of("diagnosis.volume-released", volume, holder)));
    } else if (volume.at("/spec/claimRef").isObject()
        && !holder.equals(claim.namespace() + "/" + claim.name())) {
      all.add(new VolumeMismatch("taken", Text.of("diagnosis.volume-taken", volume, holder)));
    }
    return all;
  }
}
