package dev.tasuki.workflows.namespace.sharing;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a worker or starter tells the others, such as {@code tasuki/1 worker@host:9091 j=12.9f3a01
 * k=/77c2d0}. Its text fits the 255 characters that Temporal on PostgreSQL allows an identity.
 *
 * @param process role, host and management port: the same after a restart
 * @param uses the fingerprint of what it uses
 * @param lacks the fingerprint of something that another process uses and this one does not have.
 *     By it that other process learns of the difference too
 */
record ProcessReport(
    String process, Map<SharedSetting, String> uses, Map<SharedSetting, String> lacks) {
  static final String NAME = "[a-z]{1,7}@[-\\w.]{1,60}:[0-9]{1,5}";

  private static final String FORMAT = "tasuki/1 ";
  private static final int LONGEST_HOST = 48;
  private static final Pattern PROCESS = Pattern.compile(FORMAT + "(" + NAME + ")( .*)?");
  private static final Pattern SETTING =
      Pattern.compile(" ([a-z])=([a-z0-9.]{1,16})?(?:/([a-z0-9.]{1,16}))?(?= |$)");

  /** The end of a long host name is kept: that is where the names of pods differ. */
  static String name(String role, String host, int port) {
    String plain = host.replaceAll("[^-\\w.]", "_");
    return role + "@" + plain.substring(Math.max(0, plain.length() - LONGEST_HOST)) + ":" + port;
  }

  /** Empty if it is no report. Settings that only a later release knows are left out. */
  static Optional<ProcessReport> read(String text) {
    Matcher process = PROCESS.matcher(text);
    if (!process.matches()) {
      return Optional.empty();
    }
    Map<SharedSetting, String> uses = new EnumMap<>(SharedSetting.class);
    Map<SharedSetting, String> lacks = new EnumMap<>(SharedSetting.class);
    for (Matcher found = SETTING.matcher(text); found.find(); ) {
      for (SharedSetting setting : SharedSetting.values()) {
        if (found.group(1).charAt(0) == setting.letter) {
          Optional.ofNullable(found.group(2)).ifPresent(used -> uses.put(setting, used));
          Optional.ofNullable(found.group(3)).ifPresent(lacked -> lacks.put(setting, lacked));
        }
      }
    }
    return Optional.of(new ProcessReport(process.group(1), uses, lacks));
  }

  String text() {
    StringBuilder text = new StringBuilder(FORMAT + process);
    for (SharedSetting setting : SharedSetting.values()) {
      text.append(' ').append(setting.letter).append('=').append(uses.getOrDefault(setting, ""));
      if (lacks.containsKey(setting)) {
        text.append('/').append(lacks.get(setting));
      }
    }
    return text.toString();
  }
}
