package dev.tasuki.cli.repository;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import java.io.File;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Problems in the forms that GitHub and GitLab show beside the lines of a pull request.
 *
 * @param checkout the repository's root, from which both count paths
 */
record Annotations(List<Problem> problems, String checkout, Locale language) {
  /** The workflow commands of GitHub Actions, one a line. */
  String github() {
    return problems.stream().map(this::command).collect(Collectors.joining());
  }

  /** A Code Quality report of GitLab. */
  String gitlab() {
    return Json.write(problems.stream().map(this::finding).toList()) + "\n";
  }

  private String command(Problem problem) {
    Place place = problem.place();
    return "::%s file=%s%s,title=%s::%s\n"
        .formatted(
            problem.severity() == Severity.ERROR ? "error" : "warning",
            escaped(path(place)).replace(":", "%3A").replace(",", "%2C"),
            place.line() == 0 ? "" : ",line=" + place.line() + ",col=" + place.column(),
            problem.code().id(),
            escaped(message(problem)));
  }

  private Map<String, Object> finding(Problem problem) {
    Place place = problem.place();
    return Map.of(
        "check_name", problem.code().id(),
        "description", message(problem),
        "fingerprint",
            Json.digest(List.of(path(place), place.line(), place.column(), problem.message())),
        "severity", problem.severity() == Severity.ERROR ? "major" : "minor",
        "location",
            Map.of("path", path(place), "lines", Map.of("begin", Math.max(1, place.line()))));
  }

  private String message(Problem problem) {
    return problem.text().in(language)
        + problem.hintText().map(hint -> "\n" + hint.in(language)).orElse("");
  }

  private String path(Place place) {
    String root = checkout + File.separator;
    return place.file().startsWith(root) ? place.file().substring(root.length()) : place.file();
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }
}
