package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.FieldPlace;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.edit.SourceNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eclipse.jgit.lib.ObjectId;
import org.jspecify.annotations.Nullable;

/** A file of a repository as messages may quote it. {@link FieldPlace} decides what is hidden. */
public final class MaskedFile {
  private static final List<String> KUSTOMIZATIONS =
      List.of("kustomization.yaml", "kustomization.yml", "Kustomization");
  private static final Pattern OF_VARIABLES =
      Pattern.compile("(?i)(?:.*[-_./])?env(?:rc|\\.(?!ya?ml|json|tpl)\\w+)?");
  private static final Pattern OF_SECRETS =
      Pattern.compile("(?i)(?:.*[/.])?(?:secret|credential|password|token)s?(?:\\.[\\w.]+)?");
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN [A-Z ]{0,30}PRIVATE KEY.*?(?:-----END |\\z)");

  /** A comment may hold an earlier value: as an assignment, or beside a hidden one. */
  private static final Pattern COMMENT =
      Pattern.compile("(?s)((?:^|\\s)#[^:=#]*+[:=] ?|\\*\\*\\*[^#*]*+# ?).+");

  private final HiddenParts hidden;
  private final int[] lineStarts;

  MaskedFile(String text, FieldPlace place) {
    hidden = new HiddenParts(text);
    lineStarts =
        IntStream.rangeClosed(0, text.length())
            .filter(at -> at == 0 || at == text.length() || text.charAt(at - 1) == '\n')
            .toArray();
    if (place.equals(FieldPlace.SECRET)) {
      hidden.hide(0, text.length());
    } else if (place.equals(FieldPlace.VARIABLES)) {
      LinePlaces.read(hidden, place, 0, text.length());
    } else {
      YamlPlaces.read(hidden, place, 0, text.length(), 0);
    }
    Matcher key = PRIVATE_KEY.matcher(text);
    while (key.find()) {
      hidden.hide(key.start(), key.end());
    }
  }

  /** A manifest that stands in no file. */
  public static MaskedFile of(String manifest) {
    return new MaskedFile(manifest, FieldPlace.ROOT);
  }

  /** A file that the tree lacks is empty. */
  public static MaskedFile read(RepositoryCopy copy, ObjectId tree, String file)
      throws IOException {
    return new MaskedFile(copy.text(tree, file).orElse(""), placeOf(copy, tree, file));
  }

  /** A generator of Kustomize may read any file in or below its own folder. */
  private static FieldPlace placeOf(RepositoryCopy copy, ObjectId tree, String file)
      throws IOException {
    int folderEnd = 0;
    do {
      for (String name : KUSTOMIZATIONS) {
        String kustomization = copy.text(tree, file.substring(0, folderEnd) + name).orElse("");
        for (YamlValue source : YamlValues.of(kustomization)) {
          if (!source
              .value()
              .replaceFirst("^([^=]*=)?(\\./)?", "")
              .equals(file.substring(folderEnd))) {
            continue;
          }
          if (source.path().contains("envs") || source.path().contains("env")) {
            return FieldPlace.VARIABLES;
          }
          if (source.path().contains("secretGenerator")) {
            return FieldPlace.SECRET;
          }
        }
      }
      folderEnd = file.indexOf('/', folderEnd) + 1;
    } while (folderEnd > 0);
    if (OF_VARIABLES.matcher(file).matches()) {
      return FieldPlace.VARIABLES;
    }
    return OF_SECRETS.matcher(file).matches() ? FieldPlace.ROOT.below("secrets") : FieldPlace.ROOT;
  }

  /** One line, counted from 0, without its indentation. */
  String line(int index) {
    String line = hidden.masked(lineStarts[index], lineStarts[index + 1]).strip();
    return COMMENT.matcher(Masks.over(line)).replaceFirst("$1" + Masks.MARK);
  }

  /** The whole file, with its indentation and with line feeds as line ends. */
  String text() {
    String lines =
        IntStream.range(0, lineStarts.length - 1)
            .mapToObj(this::indentedLine)
            .collect(Collectors.joining("\n", "", hidden.text().endsWith("\n") ? "\n" : ""));
    // Some patterns span lines.
    return OutsideText.lines(Masks.over(lines), Integer.MAX_VALUE).replaceFirst("^\uFEFF", "");
  }

  private String indentedLine(int index) {
    String line = hidden.masked(lineStarts[index], lineStarts[index + 1]).stripTrailing();
    return COMMENT.matcher(line).replaceFirst("$1" + Masks.MARK);
  }

  /** A value as a runbook may read it, with the mark in place of each hidden scalar. */
  @Nullable Object value(SourceNode node) {
    if (node.data().isArray()) {
      return node.children().stream().map(item -> value(item.node())).toList();
    }
    if (node.data().isObject()) {
      Map<String, @Nullable Object> map = new TreeMap<>();
      for (SourceNode.Child entry : node.mergedChildren()) {
        String key =
            isHidden(entry.start(), entry.valueStart())
                ? AlterationLog.masked(Masks.MARK)
                : Masks.over(entry.key());
        map.put(OutsideText.line(key, 400), value(entry.node()));
      }

      return map;
    }
    // A switch or a count gives nothing away, unless its name suggests a credential.
    boolean harmless =
        node.scalar().matches("true|false|[0-9]{1,3}")
            && !hidden.isHiddenInFindings(node.start(), node.end());
    if (isHidden(node.start(), node.end()) && !harmless) {
      return AlterationLog.masked(Masks.MARK);
    }
    // A pattern may need the key, both to find a credential and to tell an image from one.
    String source = hidden.text().substring(node.start(), node.end());
    String before = hidden.text().substring(Math.max(0, node.start() - 80), node.start());
    if (!Masks.over(before.substring(before.lastIndexOf('\n') + 1) + source).endsWith(source)) {
      return AlterationLog.masked(Masks.MARK);
    }
    String unescaped = source.contains(node.scalar()) ? node.scalar() : Masks.over(node.scalar());
    String shown = OutsideText.lines(unescaped, Integer.MAX_VALUE);
    return shown.equals(node.scalar()) ? Json.convert(node.data(), Object.class) : shown;
  }

  private boolean isHidden(int start, int end) {
    return !hidden.masked(start, end).equals(hidden.text().substring(start, end));
  }

  /** One of the file's values, fit for a message. */
  public String shown(YamlValue value) {
    String masked = hidden.masked(value.start(), value.end());
    boolean whole = masked.equals(hidden.text().substring(value.start(), value.end()));
    return OutsideText.line(whole ? byPatterns(value) : Masks.over(masked), 100);
  }

  /** Whether a finding would show the value, so that it may be the input of a step. */
  public boolean isPlain(YamlValue value) {
    return !hidden.isHiddenInFindings(value.start(), value.end())
        && OutsideText.line(byPatterns(value), 100).equals(value.value());
  }

  /** Without its key, an image such as {@code auth-token:v2} would look like an assignment. */
  private static String byPatterns(YamlValue value) {
    String withKey = "image: " + value.value();
    boolean image = value.dotted().endsWith("image") && Masks.over(withKey).equals(withKey);
    return image ? value.value() : Masks.over(value.value());
  }
}
