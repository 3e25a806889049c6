package dev.tasuki.activities.gitops.render.kustomize;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder of another Git repository that a kustomization names by its address. */
record RemoteBase(String url, String revision, String path) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?i)(?:git::)?((?:https?|ssh)://[^/]+/|[\\w.-]+@[\\w.-]+[:/]|github\\.com[:/])"
              + "([^?]+)(?:\\?(.*))?");

  /** The ways in which the repository is told from the path, in Kustomize's order. */
  private static final List<Pattern> SPLITS =
      Stream.of("(.*?_git/[^/]+)(.*)", "(.*?)//(.*)", "(.*?\\.git)(.*)", "([^/]+/[^/]+)(.*)")
          .map(Pattern::compile)
          .toList();

  private static final Pattern REVISION = Pattern.compile("(?:^|&)(?:ref|version)=([^&]+)");

  static boolean isRemote(String entry) {
    return entry.contains("://") || ADDRESS.matcher(entry).matches();
  }

  static RemoteBase of(String entry) throws NotRendered {
    Matcher address = ADDRESS.matcher(entry);
    if (address.matches() && !address.group(2).matches("(?i).*\\.(ya?ml|json)")) {
      String host = address.group(1).replaceFirst("(?i)^github\\.com.", "https://github.com/");
      Matcher revision = REVISION.matcher(Objects.toString(address.group(3), ""));
      for (Pattern split : SPLITS) {
        Matcher parts = split.matcher(address.group(2));
        if (parts.matches()) {
          return new RemoteBase(
              host + parts.group(1),
              revision.find() ? revision.group(1).replaceAll("(?i)%2F", "/") : "",
              TreePaths.join("", parts.group(2)));
        }
      }
    }
    throw WhyNot.of(Text.of("render.remote-file", entry));
  }
}
