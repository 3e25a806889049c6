package dev.tasuki.configuration.systems;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Git repository that {@code tasuki.yml} declares, with the paths in it that Tasuki may change.
 */
public record DeclaredRepository(NamedSystem system, String name) {
  private static final String BETWEEN = "\n";

  /** Scheme and login, host, port, and path, of a URL or of {@code git@HOST:PATH}. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?:[a-z+]+://)?(?:[^/@]*@)?([^/:]+)(?::[0-9]+(?=/))?[:/](.+?)(?:\\.git)?/*");

  /** Reads one, as the settings of its system hold it. */
  static Map<String, String> settings(String name, Binder in, ValueForm<String> project) {
    List<String> paths =
        in.requiredValues(
            "paths",
            ValueForms.like("\\.|(?!.*(^|/)\\.{1,2}(/|$))[^/\\s*][^\\s*]{0,200}", "apps/shop"));
    in.refuseEmpty("paths", Text.of("value.empty", "paths"), Text.of("repository.paths.hint"));
    List<String> addresses =
        in.values(
            "addresses",
            ValueForms.like("\\S{1,200}[:/]\\S{1,200}", "git@git.example.com:acme/shop.git"));
    return Map.of(
        "repositories." + name, in.required("project", project).orElse(""),
        "paths." + name, String.join(BETWEEN, paths),
        "addresses." + name, String.join(BETWEEN, addresses));
  }

  public static List<DeclaredRepository> of(NamedSystem system) {
    return system.namesIn("repositories").stream()
        .map(name -> new DeclaredRepository(system, name))
        .toList();
  }

  /** Such as {@code acme/shop}. */
  public String project() {
    return system.required("repositories." + name);
  }

  /** Where its server has pages and Git; GitHub has its API elsewhere. */
  public String site() {
    String url = system.required("url").replaceFirst("/+$", "");
    return system
        .setting("site-url")
        .orElse(
            system.kind() == SystemKind.GITHUB
                ? url.replaceFirst("/api/v3$", "").replaceFirst("^https://api\\.", "https://")
                : url);
  }

  /** Whether Tasuki may change this file. */
  public boolean allows(String file) {
    return system
        .required("paths." + name)
        .lines()
        .anyMatch(
            path -> path.equals(".") || (file + "/").startsWith(path.replaceFirst("/*$", "/")));
  }

  /** Whether Argo CD or Flux mean it by this address, whatever its scheme and port. */
  public boolean hasAddress(String url) {
    return Stream.concat(
            Stream.of(site() + "/" + project()), system.required("addresses." + name).lines())
        .anyMatch(own -> hostAndPath(own).equals(hostAndPath(url)));
  }

  private static String hostAndPath(String url) {
    Matcher parts = ADDRESS.matcher(url.toLowerCase(Locale.ROOT));
    return parts.matches() ? parts.group(1) + "/" + parts.group(2) : url;
  }
}
