package dev.tasuki.activities.script.kubernetes;

import com.google.common.io.Files;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells the files that the digest of a Job's image covers from those that a volume may hold. */
record ImageFiles(PodSpec pod) {
  /** The digest of the image, for each of these paths that it covers. */
  Map<String, String> among(List<String> paths) {
    Container main = pod.getContainers().getFirst();
    int at = main.getImage().indexOf("@sha256:");
    return paths.stream()
        .filter(
            path -> at >= 0 && main.getVolumeMounts().stream().noneMatch(it -> mayHold(it, path)))
        .collect(
            Collectors.toMap(
                path -> path, _ -> "image " + main.getImage().substring(at + 1), (one, _) -> one));
  }

  /** The pod does not say where a relative path begins, so any volume with files could hold it. */
  private boolean mayHold(VolumeMount mount, String path) {
    Volume volume =
        pod.getVolumes().stream()
            .filter(it -> it.getName().equals(mount.getName()))
            .findFirst()
            .orElseThrow();
    boolean alone = pod.getContainers().size() == 1 && pod.getInitContainers().isEmpty();
    if (mount.getMountPath().equals(IdlePod.STATE_DIRECTORY)
        || (volume.getEmptyDir() != null && alone)) {
      return false;
    }
    if (!path.startsWith("/")) {
      return volume.getSecret() == null;
    }
    String folder = mount.getMountPath().replaceFirst("/*$", "/");
    String fixed = Files.simplifyPath(path).replaceFirst("/?$", "/").replaceFirst("[*?\\[].*", "");
    return fixed.startsWith(folder) || folder.startsWith(fixed);
  }
}
