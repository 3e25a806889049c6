package dev.tasuki.cli.local;

import dev.tasuki.configuration.EnvironmentOverrides;
import dev.tasuki.configuration.local.LauncherVariables;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The variables with which a run goes on, as keyed digests. They stay in its folder, and reach
 * neither its history nor its journal.
 *
 * @param hasScripts whether scripts run on this machine, so that any variable may matter
 * @param jobVariables those of a CI job that the scripts name
 */
record SavedEnvironment(
    boolean hasScripts, List<String> jobVariables, SortedMap<String, String> digests) {
  private static final String HMAC = "HmacSHA256";

  /** The names of the variables that differ. */
  record Difference(List<String> changed, List<String> added, List<String> removed) {}

  /** It has no values yet. */
  static SavedEnvironment of(LocalScripts scripts) {
    return new SavedEnvironment(scripts.exist(), scripts.jobVariables(), new TreeMap<>());
  }

  SavedEnvironment with(Map<String, String> environment, PinnedTarget target, String key) {
    SortedMap<String, String> all = relevant(environment, target);
    all.replaceAll((name, value) -> digest(key, name, value));
    return new SavedEnvironment(hasScripts, jobVariables, all);
  }

  /**
   * Compares the present variables with these.
   *
   * @param movedBack gives a value as it would be in the run's earlier checkout
   */
  Difference compare(
      Map<String, String> environment,
      PinnedTarget target,
      String key,
      UnaryOperator<String> movedBack) {
    SortedMap<String, String> now = relevant(environment, target);
    List<String> changed = new ArrayList<>();
    List<String> added = new ArrayList<>();
    now.forEach((name, value) -> {
      String saved = digests.get(name);
      if (saved == null) {
        added.add(name);
      } else if (!saved.equals(digest(key, name, value))
          && !saved.equals(digest(key, name, movedBack.apply(value)))) {
        changed.add(name);
      }
    });
    List<String> removed =
        digests.keySet().stream()
            .filter(name -> matters(name, target) && !now.containsKey(name))
            .toList();
    return new Difference(changed, added, removed);
  }

  private SortedMap<String, String> relevant(Map<String, String> environment, PinnedTarget target) {
    SortedMap<String, String> relevant = new TreeMap<>(environment);
    LauncherVariables.restore(relevant);
    relevant.keySet().removeIf(name -> !matters(name, target));
    return relevant;
  }

  private boolean matters(String name, PinnedTarget target) {
    if (VolatileVariables.namesProject(name) || name.startsWith("AWS_ENDPOINT_URL")) {
      return true;
    }
    if (VolatileVariables.describesSession(name) || target.settles(name)) {
      return false;
    }
    if (VolatileVariables.describesJob(name)) {
      return jobVariables.contains(name);
    }
    return hasScripts || EnvironmentOverrides.overrides(name);
  }

  private static String digest(String key, String name, String value) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), HMAC));
      return HexFormat.of()
          .formatHex(mac.doFinal((name + "=" + value).getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks " + HMAC, e);
    }
  }
}
