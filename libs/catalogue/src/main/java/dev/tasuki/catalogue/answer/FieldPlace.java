package dev.tasuki.catalogue.answer;

import dev.tasuki.catalogue.masking.CredentialNames;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The place of a value in a manifest, a patch or the values of a chart. It applies the rules for
 * objects ({@link CredentialMasking}) and for findings ({@link SettingValues}) to their sources.
 *
 * @param kind of the enclosing object; empty if there is none
 * @param keys from that object down, with an empty one for an entry of a list. The name of a
 *     container or volume is not a key, so it never hides anything
 */
public record FieldPlace(String kind, List<String> keys) {
  public static final FieldPlace ROOT = new FieldPlace("", List.of());
  public static final FieldPlace VARIABLES = ROOT.below("env");
  public static final FieldPlace SECRET = ROOT.below("stringData");

  /** Where a value may be shown. {@link Masks} applies to it in any case. */
  public enum Visibility {
    EVERYWHERE,
    /** A plain value of a variable. Differences hide all variables. */
    IN_FINDINGS,
    NOWHERE
  }

  private static final Set<String> WORDS_FOR_VARIABLES =
      Set.of(
          "env",
          "envs",
          "envvars",
          "environment",
          "vars",
          "variables",
          "literals",
          "substitute",
          "headers");
  private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Z][A-Z0-9_]+");
  private static final Pattern IN_POINTER_OR_PARAMETER = Pattern.compile("[/.\\[\\]]+");

  /** Maps that hold only amounts, labels, or the names of other objects. */
  private static final Pattern OPEN_MAP =
      Pattern.compile("limits|requests|hard|labels|selector|[a-z]\\w*(?:Labels|Selector)");

  private static final Pattern REFERENCE = Pattern.compile("[a-z]\\w*Ref");
  private static final Set<String> LISTS_OF_KEYS =
      Set.of("matchExpressions", "tolerations", "taints", "items");

  /** The last words of fields that say what is deployed, whatever their component is called. */
  private static final Set<String> DEPLOYED =
      Set.of(
          "image",
          "tag",
          "digest",
          "repository",
          "registry",
          "revision",
          "commit",
          "chart",
          "replicas",
          "cpu",
          "memory",
          "threshold");

  private static final Pattern URL_KEY = Pattern.compile("(?i).*(?:ur[il]|endpoint)");
  private static final Pattern RANDOM =
      Pattern.compile(
          "(?<!\\p{Alnum}|sha256:)(?=\\p{Alpha}*+[0-9])"
              + "(?:\\p{Alnum}{20}|(?=[a-z0-9]*+[A-Z])(?=[A-Z0-9]*+[a-z])\\p{Alnum}{10})"
              + "|\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  public FieldPlace {
    keys = List.copyOf(keys);
  }

  public FieldPlace below(String key) {
    return new FieldPlace(kind, Stream.concat(keys.stream(), Stream.of(key)).toList());
  }

  /** The place of an object that begins here. One within a Secret or a variable stays hidden. */
  public FieldPlace object(String itsKind) {
    return itsKind.isEmpty() || isInSecret() || keys.stream().anyMatch(FieldPlace::holdsVariables)
        ? this
        : new FieldPlace(itsKind, List.of());
  }

  /**
   * The place of a field. The {@code value} of a JSON patch, a variable or a parameter of Helm
   * belongs to the place that the field beside it names.
   *
   * @param siblings gives the text of another field of the same map, or an empty text
   */
  public FieldPlace field(String key, UnaryOperator<String> siblings) {
    if (!key.equals("value") || isInSecret()) {
      return below(key);
    }
    String pointer = siblings.apply("path");
    if (pointer.startsWith("/") && !siblings.apply("op").isEmpty()) {
      // A patch does not say whether its target is a Secret.
      return pointer.startsWith("/data") ? SECRET : ROOT.along(pointer.substring(1));
    }
    String name = siblings.apply("name").isEmpty() ? siblings.apply("key") : siblings.apply("name");
    return name.isEmpty() ? below(key) : along(name);
  }

  /** The place of an entry of a list. The word after a flag is the value of that flag. */
  public FieldPlace entry(String previous, String word) {
    return CredentialNames.announcesCredential(previous, word) ? SECRET : below("");
  }

  public boolean isEntry() {
    return !keys.isEmpty() && keys.getLast().isEmpty();
  }

  /** The place of the value in an entry of the form {@code name=value}. */
  public FieldPlace assignment(String name) {
    return hidesAnyText() ? SECRET : below(name);
  }

  private FieldPlace along(String path) {
    Stream<String> more =
        IN_POINTER_OR_PARAMETER.splitAsStream(path).map(key -> key.matches("[0-9]+|-") ? "" : key);
    return new FieldPlace(kind, Stream.concat(keys.stream(), more).toList());
  }

  /** Whether even a harmless word is hidden here. */
  public boolean hidesAnyText() {
    return visibility("word") != Visibility.EVERYWHERE;
  }

  public Visibility visibility(String value) {
    List<String> names = keys.stream().filter(key -> !key.isEmpty()).toList();
    String name = names.isEmpty() ? "" : names.getLast();
    List<String> above = names.subList(0, Math.max(0, names.size() - 1));
    String parent = above.isEmpty() ? "" : above.getLast();
    if (isInSecret() || (parent.equals("annotations") && CredentialMasking.hidesAnnotation(name))) {
      return Visibility.NOWHERE;
    }
    if (kind.equals("ConfigMap") && keys.size() == 2 && parent.equals("data")) {
      return SettingValues.isPlain(name, value) ? Visibility.EVERYWHERE : Visibility.NOWHERE;
    }
    if (isReference(parent, name)) {
      return Visibility.EVERYWHERE;
    }
    if (isVariable()) {
      return SettingValues.isPlain(name.equals("value") ? parent : name, value)
          ? Visibility.IN_FINDINGS
          : Visibility.NOWHERE;
    }
    if (value.matches("true|false") || OPEN_MAP.matcher(parent).matches() || isDescriptive(name)) {
      return Visibility.EVERYWHERE;
    }
    boolean credential =
        CredentialNames.suggestsCredential(name)
            || CredentialNames.suggestsCredential(parent)
            || above.stream().anyMatch(CredentialNames::holdsCredential)
            || RANDOM.matcher(value).find();
    return credential ? Visibility.NOWHERE : Visibility.EVERYWHERE;
  }

  private boolean isInSecret() {
    return keys.contains("stringData")
        || keys.contains("binaryData")
        || (kind.equals("Secret") && (keys.contains("data") || keys.contains("annotations")));
  }

  private boolean isReference(String parent, String name) {
    boolean ofEntry = keys.size() > 1 && keys.get(keys.size() - 2).isEmpty();
    return (ofEntry && name.equals("name"))
        || (name.equals("key") && LISTS_OF_KEYS.contains(parent))
        || name.equals("topologyKey")
        || (REFERENCE.matcher(parent).matches() && (name.equals("key") || isDescriptive(name)));
  }

  /**
   * A label such as {@code env: prod} is not a variable, so the last key does not count as a list.
   */
  private boolean isVariable() {
    return keys.stream().limit(Math.max(0, keys.size() - 1)).anyMatch(FieldPlace::holdsVariables)
        || keys.stream().anyMatch(VARIABLE_NAME.asMatchPredicate());
  }

  /** Whether a key of this name holds variables, as {@code extraEnvVars} does. */
  private static boolean holdsVariables(String name) {
    return CredentialNames.words(name).stream().anyMatch(WORDS_FOR_VARIABLES::contains);
  }

  private static boolean isDescriptive(String name) {
    List<String> words = CredentialNames.words(name);
    return !words.isEmpty()
        && !URL_KEY.matcher(name).matches()
        && (DEPLOYED.contains(words.getLast()) || CredentialNames.onlyDescribes(name));
  }
}
