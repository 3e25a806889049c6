package dev.tasuki.activities.kubernetes.view;

import dev.tasuki.catalogue.kubernetes.object.FlatAttachment;
import dev.tasuki.catalogue.kubernetes.object.FlatClaim;
import dev.tasuki.catalogue.kubernetes.object.FlatVolume;
import dev.tasuki.catalogue.kubernetes.object.ObjectHead;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentSpec;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentStatus;
import io.fabric8.kubernetes.api.model.storage.VolumeError;
import java.util.Objects;
import java.util.stream.Stream;

/** Converts storage objects, such as volumes and claims, to flat records. */
final class FlatStorage {
  private FlatStorage() {}

  static FlatClaim of(ObjectHead head, PersistentVolumeClaim claim) {
    PersistentVolumeClaimSpec spec =
        Objects.requireNonNullElseGet(claim.getSpec(), PersistentVolumeClaimSpec::new);
    PersistentVolumeClaimStatus status =
        Objects.requireNonNullElseGet(claim.getStatus(), PersistentVolumeClaimStatus::new);
    String phase = FlatFields.text(status.getPhase(), 32);
    return new FlatClaim(
        head,
        phase.equals("Bound"),
        phase,
        FlatFields.text(spec.getVolumeName(), FlatFields.NAME),
        FlatFields.text(spec.getStorageClassName(), FlatFields.NAME),
        FlatFields.whole(
            spec.getResources() == null ? null : spec.getResources().getRequests(), "storage"),
        FlatFields.whole(status.getCapacity(), "storage"),
        FlatFields.some(spec.getAccessModes().stream()));
  }

  static FlatVolume of(ObjectHead head, PersistentVolume volume) {
    PersistentVolumeSpec spec =
        Objects.requireNonNullElseGet(volume.getSpec(), PersistentVolumeSpec::new);
    ObjectReference claim = spec.getClaimRef();
    String id = "";
    if (spec.getCsi() != null) {
      id = FlatFields.text(spec.getCsi().getVolumeHandle(), FlatFields.TEXT);
    } else if (spec.getAwsElasticBlockStore() != null) {
      id = FlatFields.text(spec.getAwsElasticBlockStore().getVolumeID(), FlatFields.TEXT);
    }
    return new FlatVolume(
        head,
        FlatFields.text(volume.getStatus() == null ? null : volume.getStatus().getPhase(), 32),
        claim == null ? "" : FlatFields.text(claim.getNamespace() + "/" + claim.getName(), 320),
        FlatFields.text(spec.getStorageClassName(), FlatFields.NAME),
        FlatFields.text(spec.getPersistentVolumeReclaimPolicy(), 32),
        id,
        FlatFields.whole(spec.getCapacity(), "storage"),
        spec.getLocal() != null || spec.getHostPath() != null);
  }

  static FlatAttachment of(ObjectHead head, VolumeAttachment attachment) {
    VolumeAttachmentSpec spec =
        Objects.requireNonNullElseGet(attachment.getSpec(), VolumeAttachmentSpec::new);
    VolumeAttachmentStatus status =
        Objects.requireNonNullElseGet(attachment.getStatus(), VolumeAttachmentStatus::new);
    return new FlatAttachment(
        head,
        FlatFields.yes(status.getAttached()),
        FlatFields.text(spec.getNodeName(), FlatFields.NAME),
        FlatFields.text(
            spec.getSource() == null ? null : spec.getSource().getPersistentVolumeName(),
            FlatFields.NAME),
        Stream.of(status.getDetachError(), status.getAttachError())
            .filter(Objects::nonNull)
            .map(VolumeError::getMessage)
            .map(message -> FlatFields.message(message))
            .findFirst()
            .orElse(""));
  }
}
