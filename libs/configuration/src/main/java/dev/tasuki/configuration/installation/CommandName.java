package dev.tasuki.configuration.installation;

import java.util.regex.Pattern;

/**
 * How users call the command where it is installed. All texts say {@code ./tasuki}, as in a
 * checkout; the launcher tells what was typed by the system property {@code tasuki.command}.
 */
public final class CommandName {
  private static final String WRITTEN = "./tasuki ";
  private static final String PLUGIN = "kubectl-tasuki";

  /** What needs no quotes, in a shell or in JSON. */
  private static final Pattern PLAIN = Pattern.compile("[\\w./-]+");

  private CommandName() {}

  public static boolean isKubectlPlugin() {
    return PLUGIN.equals(System.getProperty("tasuki.command"));
  }

  /** The text with commands that can be typed here. */
  public static String in(String text) {
    return in(text, called());
  }

  /** The option that gives a child JVM the same name. */
  public static String asOption() {
    return "-Dtasuki.command=" + called();
  }

  private static String called() {
    return System.getProperty("tasuki.command", WRITTEN.strip());
  }

  static String in(String text, String called) {
    String typed = PLAIN.matcher(called).matches() ? called : "tasuki";
    return text.replace(WRITTEN, (typed.equals(PLUGIN) ? typed.replace('-', ' ') : typed) + " ");
  }
}
