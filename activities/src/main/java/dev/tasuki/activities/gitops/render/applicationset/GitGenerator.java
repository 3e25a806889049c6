package dev.tasuki.activities.gitops.render.applicationset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.git.SourceTree.Kind;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Glob;
import dev.tasuki.activities.gitops.render.files.ObjectTrees;
import dev.tasuki.activities.gitops.render.files.Source;
import dev.tasuki.activities.gitops.render.files.TreePaths;
import dev.tasuki.activities.gitops.render.files.UsedSources;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parameters that the folders or the files of a repository give. */
final class GitGenerator {
  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{.*?}}");

  private final UsedSources sources;
  private final boolean bySegment;
  private final Map<List<String>, Source> repositories = new HashMap<>();

  /** Unless told otherwise, a star in the pattern of a file also matches slashes, as in Git. */
  GitGenerator(UsedSources sources, boolean bySegment) {
    this.sources = sources;
    this.bySegment = bySegment;
  }

  /** Makes an input of all that the generator could match, whatever a matrix fills in. */
  void prepare(JsonNode settings) throws NotRendered {
    List<String> place = placeOf(settings);
    Source source = sources.at(place.getFirst(), place.getLast());
    repositories.put(place, source);
    for (JsonNode entry : settings.path(listsFolders(settings) ? "directories" : "files")) {
      String pattern = TEMPLATE.matcher(patternOf(entry)).replaceAll("*");
      Glob matching = Glob.ofText(pattern);
      for (Map.Entry<String, Kind> file : source.files(Glob.fixedPart(pattern)).entrySet()) {
        if (file.getValue() == Kind.LINK && matching.matches(file.getKey())) {
          source.note(file.getKey());
        }
      }
    }
  }

  /** The parameters in the form for Go templates. */
  List<ObjectNode> parameters(JsonNode settings) throws NotRendered {
    Source source = repositories.get(placeOf(settings));
    if (source == null) {
      throw WhyNot.of(Text.of("render.bad-setting", String.join(" ", placeOf(settings))));
    }
    boolean folders = listsFolders(settings);
    Set<String> included = new TreeSet<>();
    Set<String> excluded = new HashSet<>();
    for (JsonNode entry : settings.path(folders ? "directories" : "files")) {
      (entry.path("exclude").asBoolean() ? excluded : included)
          .addAll(folders ? folders(source, patternOf(entry)) : files(source, patternOf(entry)));
    }
    included.removeAll(excluded);
    String prefix = ObjectTrees.text(settings.path("pathParamPrefix"));
    List<ObjectNode> all = new ArrayList<>();
    for (String path : included) {
      JsonNode content = folders ? MissingNode.getInstance() : source.document(path);
      for (JsonNode item : content.isArray() ? content : List.of(content)) {
        ObjectNode parameters = ObjectTrees.copyOf(item);
        (prefix.isEmpty() ? parameters : parameters.putObject(prefix))
            .set("path", folders ? Parameters.ofFolder(path) : Parameters.ofFile(path));
        all.add(parameters);
      }
    }
    return all;
  }

  private List<String> files(Source source, String pattern) throws NotRendered {
    Glob glob = bySegment ? Glob.ofPath(pattern) : Glob.ofText(pattern);
    return source.files(Glob.fixedPart(pattern)).keySet().stream().filter(glob::matches).toList();
  }

  /** Hidden folders are skipped. */
  private static List<String> folders(Source source, String pattern) throws NotRendered {
    Glob glob = Glob.ofPath(pattern.replaceAll("\\*+", "*"));
    return source.files(Glob.fixedPart(pattern)).keySet().stream()
        .flatMap(
            file -> Stream.iterate(TreePaths.parent(file), at -> !at.isEmpty(), TreePaths::parent))
        .distinct()
        .filter(folder -> !("/" + folder).contains("/.") && glob.matches(folder))
        .toList();
  }

  private static boolean listsFolders(JsonNode settings) {
    return !settings.path("directories").isEmpty();
  }

  private static String patternOf(JsonNode entry) {
    return entry.path("path").asText().replaceFirst("^\\./", "");
  }

  private static List<String> placeOf(JsonNode settings) {
    return List.of(settings.path("repoURL").asText(), ObjectTrees.text(settings.path("revision")));
  }
}
