package dev.tasuki.diagnosis.rule.admission;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the quota that would refuse an object which is missing. Whoever applied the object got the
 * refusal, and no event has it.
 */
public final class FullQuota {
  private static final String STORAGE = "requests.storage";

  private FullQuota() {}

  public static Optional<Suspect> forService(Situation situation, String namespace, String name) {
    return usedUp(situation, namespace, List.of("services", "count/services"), "Service/" + name);
  }

  public static Optional<Suspect> forClaim(Situation situation, String namespace, String name) {
    String claim = "PersistentVolumeClaim/" + name;
    return usedUp(
            situation,
            namespace,
            List.of("persistentvolumeclaims", "count/persistentvolumeclaims", STORAGE),
            claim)
        .or(() -> tooSmallForAnyVolume(situation, namespace, claim));
  }

  private static Optional<Suspect> usedUp(
      Situation situation, String namespace, List<String> resources, String missing) {
    for (ApiObject quota : situation.cluster().all("ResourceQuota", namespace).toList()) {
      for (String resource : resources) {
        if (quota.at("/spec/hard").has(resource) && left(quota, resource) <= 0) {
          return Optional.of(suspect(situation, quota, resource, missing));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Suspect> tooSmallForAnyVolume(
      Situation situation, String namespace, String missing) {
    Optional<ApiObject> smallest =
        situation
            .cluster()
            .all("PersistentVolume")
            .filter(volume -> volume.text("/status/phase").equals("Available"))
            .min(Comparator.comparingDouble(FullQuota::size));
    for (ApiObject quota : situation.cluster().all("ResourceQuota", namespace).toList()) {
      if (smallest.isPresent()
          && quota.at("/spec/hard").has(STORAGE)
          && left(quota, STORAGE) < size(smallest.get())) {
        return Optional.of(
            suspect(situation, quota, STORAGE, missing)
                .because(
                    Text.of(
                        "diagnosis.quota-volume",
                        smallest.get(),
                        smallest.get().text("/spec/capacity/storage"))));
      }
    }
    return Optional.empty();
  }

  private static double size(ApiObject volume) {
    return ApiFields.quantity(volume.text("/spec/capacity/storage"));
  }

  static double left(ApiObject quota, String resource) {
    return ApiFields.quantity(quota.at("/spec/hard").path(resource).asText())
        - ApiFields.quantity(quota.at("/status/used").path(resource).asText());
  }

  private static Suspect suspect(
      Situation situation, ApiObject quota, String resource, String missing) {
    Text summary =
        Text.of(
            "diagnosis.quota-full",
            missing,
            quota,
            resource,
            quota.at("/status/used").path(resource).asText("0"),
            quota.at("/spec/hard").path(resource).asText());
    return new Suspect(CauseKind.QUOTA, quota, summary)
        .reason(resource)
        .because(Phrases.written(situation, quota))
        .advise(Text.of("diagnosis.quota-full-advice", missing));
  }
}
