package dev.tasuki.starter.console;

import dev.tasuki.configuration.WebUi;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.starter.text.MarkdownText;

/** Addresses that pages link to. */
public final class PagePaths {
  private PagePaths() {}

  public static String run(String id) {
    return ConsoleLinks.runPath(id);
  }

  /** The page of a run, with one loop item in place of the samples. */
  public static String item(String run, String path) {
    return run(run) + "?item=" + WebUi.encoded(path);
  }

  /** The page of a run, with the list of its loop items; a state's word narrows it. */
  public static String items(String run, String state) {
    return run(run) + (state.isEmpty() ? "?page=1" : "?state=" + state) + "#loops";
  }

  public static String standing(String id) {
    return ConsoleLinks.ROOT + "/standing/" + WebUi.encoded(id);
  }

  /** The form that asks for a standing approval with the values of a run or of an earlier one. */
  public static String standingRequest(String from) {
    return ConsoleLinks.ROOT + "/standing/request?from=" + WebUi.encoded(from);
  }

  public static String incident(String id) {
    return ConsoleLinks.incidentPath(id);
  }

  public static String runbook(String id) {
    return ConsoleLinks.ROOT + "/runbooks/" + WebUi.encoded(id);
  }

  /** The form of a runbook, filled in with what a run offers. */
  public static String offer(String runbook, String run, int number) {
    return runbook(runbook) + "?from=" + WebUi.encoded(run) + "&offer=" + number;
  }

  /** The form of a runbook, filled in with the inputs of an earlier run. */
  public static String again(String runbook, String run) {
    return runbook(runbook) + "?again=" + WebUi.encoded(run);
  }

  /** The whole text of a preview, by the hexadecimal digits of its digest. */
  public static String preview(String run, String digits) {
    return run(run) + ConsoleLinks.PREVIEWS + digits;
  }

  /** The CSV of an output that is a list. */
  public static String table(String run, String output) {
    return run(run) + "/tables/" + WebUi.encoded(output);
  }

  /** The form of a one-off run, filled in from an earlier run ({@code after}) or an incident. */
  public static String oneOff(String source, String id) {
    return ConsoleLinks.ROOT
        + "/one-off"
        + (id.isEmpty() ? "" : "?" + source + "=" + WebUi.encoded(id));
  }

  public static String delayedStarts() {
    return ConsoleLinks.ROOT + "/delayed";
  }

  public static String historyOfRunbook(String runbook) {
    return ConsoleLinks.ROOT + "/history?runbook=" + WebUi.encoded(runbook);
  }

  public static String historyOf(String target) {
    return ConsoleLinks.ROOT + "/history?target=" + WebUi.encoded(target);
  }

  /** Whether an address that a user or an alert gave may become a link. */
  public static boolean isWeb(String address) {
    return MarkdownText.link(address).isPresent();
  }
}
