package dev.tasuki.configuration.console;

import dev.tasuki.configuration.ConsoleSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import java.util.Optional;

/**
 * Links to the pages of the console; each is empty while the console is off.
 *
 * @param origin such as {@code https://tasuki.example.com}
 */
public record ConsoleLinks(Optional<String> origin) {
  /** The path of the inbox, below which all other pages are. */
  public static final String ROOT = "/console";

  /** Stands between the path of a run and the digits of a preview's digest. */
  public static final String PREVIEWS = "/previews/";

  public static final ConsoleLinks OFF = new ConsoleLinks(Optional.empty());

  public static ConsoleLinks of(TasukiConfiguration configuration) {
    return new ConsoleLinks(configuration.console().map(ConsoleSettings::origin));
  }

  public Optional<String> inbox() {
    return link(ROOT);
  }

  /** The page of a run, by its whole id. */
  public Optional<String> run(String id) {
    return link(runPath(id));
  }

  /** The page of an incident, such as {@code INC-20260105-1}. */
  public Optional<String> incident(String id) {
    return link(incidentPath(id));
  }

  /** The preview of an incident's report, with its PDF and its signing. */
  public Optional<String> report(String incident) {
    return link(incidentPath(incident) + "/report");
  }

  public static String runPath(String id) {
    return ROOT + "/runs/" + WebUi.encoded(id);
  }

  public static String incidentPath(String id) {
    return ROOT + "/incidents/" + WebUi.encoded(id);
  }

  private Optional<String> link(String path) {
    return origin.map(base -> base + path);
  }

  /** The page of a standing approval, whose id needs no escaping. */
  public Optional<String> standing(String id) {
    return origin.map(it -> it + ROOT + "/standing/" + id);
  }
}
