package dev.tasuki.configuration.systems;

import com.google.common.io.Files;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import java.util.Collections;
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

  /** Hidden files and folders, such as {@code .github}, and the other usual definitions of CI. */
  private static final Pattern CI_FILE =
      Pattern.compile(
          "(?i)(?:^|/)(?:\\.|Jenkinsfile|(?:azure-pipelines|bitbucket-pipelines|buildspec|cloudbuild|atlantis)[^/]*\\.(?:ya?ml|json)/)");

  /**
   * Reads one, as the settings of its system hold it.
   *
   * @param followed whether runbooks come from it, so that it is of use without {@code paths}
   */
  static Map<String, String> settings(
      String name, Binder in, ValueForm<String> project, boolean followed) {
    ValueForm<String> path =
        ValueForms.like("\\.|(?!.*(^|/)\\.{1,2}(/|$))[^/\\s*][^\\s*]{0,200}", "apps/shop");
    List<String> readPaths = in.values("read-paths", path);
    List<String> paths =
        followed || !readPaths.isEmpty()
            ? in.values("paths", path)
            : in.requiredValues("paths", path);
    in.refuseEmpty("paths", Text.of("value.empty", "paths"), Text.of("repository.paths.hint"));
    List<String> addresses =
        in.values(
            "addresses",
            ValueForms.like("\\S{1,200}[:/]\\S{1,200}", "git@git.example.com:acme/shop.git"));
    return Map.of(
        "repositories." + name, in.required("project", project).orElse(""),
        "paths." + name, String.join(BETWEEN, paths),
        "read-paths." + name, String.join(BETWEEN, readPaths),
        "ungated-paths." + name, String.join(BETWEEN, in.values("ungated-paths", path)),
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
    return below("paths", file).findAny().isPresent();
  }

  /** Whether a runbook may read this file or folder. */
  public boolean allowsReading(String file) {
    return allows(file) || below("read-paths", file).findAny().isPresent();
  }

  /**
   * Whether any content may be pushed to this file without an approval. A push runs the CI of its
   * own branch, so a folder does not include the definitions of CI below it.
   */
  public boolean allowsWithoutGate(String file) {
    return below("ungated-paths", file).anyMatch(rest -> !CI_FILE.matcher(rest).find());
  }

  /** Whether CI may take this file for its own definition. Hidden files of settings are none. */
  public static boolean mayDefineCi(String file) {
    String visible = file.replaceFirst("(^|/)\\.((?:argocd-source|env)[^/]*)$", "$1$2");
    return CI_FILE.matcher(visible + "/").find();
  }

  /** For each listed path that contains the file, the rest of the file's path and a slash. */
  private Stream<String> below(String list, String file) {
    return system
        .setting(list + "." + name)
        .orElse("")
        .lines()
        .map(path -> path.equals(".") ? "" : path.replaceFirst("/*$", "/"))
        .filter((file + "/")::startsWith)
        .map(folder -> (file + "/").substring(folder.length()));
  }

  /** Whether Argo CD or Flux mean it by this address, whatever its scheme and port. */
  public boolean hasAddress(String url) {
    return Stream.concat(
            Stream.of(site() + "/" + project()), system.required("addresses." + name).lines())
        .anyMatch(own -> hostAndPath(own).equals(hostAndPath(url)));
  }

  /**
   * Whether the two may be one repository. A server can have several names, so the same path counts
   * on any host.
   */
  boolean mayBe(DeclaredRepository other) {
    return !Collections.disjoint(pathsOnServers(), other.pathsOnServers());
  }

  private List<String> pathsOnServers() {
    Stream<String> inAddresses =
        Stream.concat(
                Stream.of(site() + "/" + project()), system.required("addresses." + name).lines())
            .map(url -> hostAndPath(url).replaceFirst("^[^/]*/", ""));
    return Stream.concat(Stream.of(project().toLowerCase(Locale.ROOT)), inAddresses)
        .map(path -> Files.simplifyPath("/" + path).replaceFirst("(\\.git)+$", ""))
        .toList();
  }

  /** Where Git reaches it over HTTP. */
  public String gitUrl() {
    return site() + "/" + project() + ".git";
  }

  /**
   * The name under which GitHub's apps and GitLab's OAuth tokens must log in; other tokens take
   * any.
   */
  public String gitUser() {
    return system.kind() == SystemKind.GITLAB ? "oauth2" : "x-access-token";
  }

  private static String hostAndPath(String url) {
    Matcher parts = ADDRESS.matcher(url.toLowerCase(Locale.ROOT));
    return parts.matches() ? parts.group(1) + "/" + parts.group(2) : url;
  }
}
