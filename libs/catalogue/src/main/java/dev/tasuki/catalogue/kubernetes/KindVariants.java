package dev.tasuki.catalogue.kubernetes;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.VariantAnswer;
import dev.tasuki.catalogue.Variants;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The contract variants selected by the constant inputs {@code kind} and {@code apiVersion}. */
final class KindVariants {
  private static final String KIND = "kind";
  private static final String API_VERSION = "apiVersion";
  private static final String SUBRESOURCE = "subresource";
  private static final String OTHERWISE =
      "for a custom resource write its \"apiVersion\" too, such as karpenter.sh/v1";
  private static final String ITEMS =
      "The objects. All of them: where they do not fit into 64 KiB, the step fails and says so, and"
          + " `namespace`, `selector` or `fields` have to narrow it.";

  private KindVariants() {}

  /** One for each built-in kind. The answer is its flat record, or else the whole object. */
  static List<Variant> variants(String verb, boolean many) {
    return builtIn()
        .map(row ->
            read(row, verb)
                .answers(
                    Kind.of(row.kind())
                        .map(flat -> answer(flat, many))
                        .orElseGet(() -> whole(many))))
        .toList();
  }

  /** The same of actions that answer something else than the object. */
  static List<Variant> reads(String verb) {
    return builtIn().map(row -> read(row, verb)).toList();
  }

  private static Stream<ReviewedKind> builtIn() {
    return Stream.concat(
            Arrays.stream(Kind.values()).flatMap(flat -> ReviewedKinds.find(flat.word()).stream()),
            ReviewedKinds.all().stream())
        .distinct();
  }

  private static Variant read(ReviewedKind row, String verb) {
    return Variant.when(KIND, row.kind()).permissions(rule(row.group(), row.resource(), verb));
  }

  private static VariantAnswer whole(boolean many) {
    VariantAnswer one = new VariantAnswer.Anything();
    return many ? new VariantAnswer.ListOf("kubernetes.ListOfCustom", ITEMS, one) : one;
  }

  /** Likewise of custom resources. */
  static Variants.Open customReads(String verb) {
    return new Variants.Open(API_VERSION, OTHERWISE, constants -> open(constants, verb));
  }

  private static VariantAnswer answer(Kind kind, boolean many) {
    VariantAnswer one = new VariantAnswer.OfRecord(kind.flat());
    return many ? new VariantAnswer.ListOf("kubernetes.ListOf" + kind.word(), ITEMS, one) : one;
  }

  /** Custom resources: the whole object, of which nobody knows the fields. */
  static Variants.Open custom(String verb) {
    return new Variants.Open(
        API_VERSION,
        OTHERWISE,
        constants -> open(constants, verb).answers(whole(verb.equals("list"))));
  }

  /** A kind with its API version, changed: what nobody reviewed is {@code dangerous}. */
  static Variants.Open customChange(String action) {
    return new Variants.Open(
        API_VERSION,
        OTHERWISE,
        constants ->
            open(constants, verbs(action))
                .risk(
                    ReviewedKinds.risk(
                        constants.getOrDefault(API_VERSION, ""),
                        constants.getOrDefault(KIND, ""),
                        action)),
        List.of(SUBRESOURCE));
  }

  private static Variant open(SortedMap<String, String> constants, String... verbs) {
    String version = constants.getOrDefault(API_VERSION, "");
    String kind = constants.getOrDefault(KIND, "");
    String resource =
        ReviewedKinds.find(version, kind).map(ReviewedKind::resource).orElse(plural(kind));
    String group = ReviewedKind.group(version);
    Variant variant = Variant.when(KIND, kind).and(API_VERSION, version);
    String part = constants.getOrDefault(SUBRESOURCE, "");
    // A template is known only in the run.
    return part.matches("[a-z]+")
        ? variant.permissions(
            rule(group, resource, "get"), rule(group, resource + "/" + part, verbs))
        : variant.permissions(rule(group, resource, verbs));
  }

  /**
   * Derives the resource name from the kind, by the convention that almost every resource follows.
   */
  private static String plural(String kind) {
    String lower = kind.toLowerCase(Locale.ROOT);
    if (lower.matches(".*[^aeiou]y")) {
      return lower.substring(0, lower.length() - 1) + "ies";
    }
    return lower.endsWith("s") || lower.endsWith("x") ? lower + "es" : lower + "s";
  }

  /** One for each kind of the reviewed table. */
  static List<Variant> changes(String action) {
    return ReviewedKinds.all().stream()
        .map(row ->
            Variant.when(KIND, row.kind())
                .risk(row.risk(action))
                .permissions(rule(row.group(), row.resource(), verbs(action))))
        .toList();
  }

  private static String[] verbs(String action) {
    return switch (action) {
      case "apply" -> new String[] {"get", "create", "patch"};
      case "delete" -> new String[] {"get", "delete"};
      default -> new String[] {"get", "patch"};
    };
  }

  private static Permission rule(String group, String resource, String... verbs) {
    return new Permission.Rbac(group, resource, List.of(verbs));
  }
}
