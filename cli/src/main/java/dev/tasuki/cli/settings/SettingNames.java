package dev.tasuki.cli.settings;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names that members and clusters can have in tasuki.yml. */
public final class SettingNames {
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

  private SettingNames() {}

  public static boolean isValid(String name) {
    return NAME.matcher(name).matches();
  }

  /** Makes a name of any text. */
  public static String of(String text, String otherwise) {
    String name =
        text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    return isValid(name) ? name : otherwise;
  }
}
