package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.configuration.incident.ServiceTier;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.Values;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the language adds to CEL: {@code quantity("512Mi")} → double, {@code chunks(list, [1, 5])} →
 * waves of which the last size repeats, {@code json(text)}, {@code toJson(value)}, {@code
 * uuid(text)}, {@code tier("Tier 1")} → {@code "1"}, {@code listed(names, "none")}, {@link
 * CountedFunction}, {@link RecordFunctions}, {@link FixChoiceFunction}, and those of {@link
 * ListFunctions}, {@link TimeFunctions} and {@link WordFunctions}.
 */
final class HouseFunctions {
  private static final Pattern QUANTITY =
      Pattern.compile("([+-]?\\d{1,30}(?:\\.\\d{1,30})?)(Ki|Mi|Gi|Ti|Pi|Ei|n|u|m|k|M|G|T|P|E)?");
  private static final Map<String, BigDecimal> FACTORS =
      Map.ofEntries(
          Map.entry("n", new BigDecimal("0.000000001")),
          Map.entry("u", new BigDecimal("0.000001")),
          Map.entry("m", new BigDecimal("0.001")),
          Map.entry("k", BigDecimal.TEN.pow(3)),
          Map.entry("M", BigDecimal.TEN.pow(6)),
          Map.entry("G", BigDecimal.TEN.pow(9)),
          Map.entry("T", BigDecimal.TEN.pow(12)),
          Map.entry("P", BigDecimal.TEN.pow(15)),
          Map.entry("E", BigDecimal.TEN.pow(18)),
          Map.entry("Ki", BigDecimal.TWO.pow(10)),
          Map.entry("Mi", BigDecimal.TWO.pow(20)),
          Map.entry("Gi", BigDecimal.TWO.pow(30)),
          Map.entry("Ti", BigDecimal.TWO.pow(40)),
          Map.entry("Pi", BigDecimal.TWO.pow(50)),
          Map.entry("Ei", BigDecimal.TWO.pow(60)));

  private HouseFunctions() {}

  static List<CelFunctionDecl> declarations() {
    TypeParamType item = TypeParamType.create("T");
    List<CelFunctionDecl> all = new ArrayList<>(ListFunctions.declarations());
    all.addAll(WordFunctions.declarations());
    all.addAll(RecordFunctions.declarations());
    all.add(CountedFunction.declaration());
    all.addAll(TimeFunctions.declarations());
    all.add(FixChoiceFunction.declaration());
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "json",
            CelOverloadDecl.newGlobalOverload("json_string", SimpleType.DYN, SimpleType.STRING)));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "toJson",
            CelOverloadDecl.newGlobalOverload("toJson_dyn", SimpleType.STRING, SimpleType.DYN)));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "quantity",
            CelOverloadDecl.newGlobalOverload(
                "quantity_string", SimpleType.DOUBLE, SimpleType.STRING)));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "chunks",
            CelOverloadDecl.newGlobalOverload(
                "chunks_list_list",
                ListType.create(ListType.create(item)),
                ListType.create(item),
                ListType.create(SimpleType.INT))));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "listed",
            CelOverloadDecl.newGlobalOverload(
                "listed_list_string",
                SimpleType.STRING,
                ListType.create(SimpleType.STRING),
                SimpleType.STRING),
            CelOverloadDecl.newGlobalOverload(
                "listed_string_string", SimpleType.STRING, SimpleType.STRING, SimpleType.STRING)));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "tier",
            CelOverloadDecl.newGlobalOverload(
                "tier_string", SimpleType.STRING, SimpleType.STRING)));
    all.add(
        CelFunctionDecl.newFunctionDeclaration(
            "uuid",
            CelOverloadDecl.newGlobalOverload(
                "uuid_string", SimpleType.STRING, SimpleType.STRING)));
    return all;
  }

  static List<CelFunctionBinding> bindings() {
    List<CelFunctionBinding> bindings = new ArrayList<>(ListFunctions.bindings());
    bindings.addAll(WordFunctions.bindings());
    bindings.addAll(RecordFunctions.bindings());
    bindings.addAll(CountedFunction.bindings());
    bindings.addAll(TimeFunctions.bindings());
    bindings.addAll(FixChoiceFunction.bindings());
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "json", CelFunctionBinding.from("json_string", String.class, HouseFunctions::json)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "toJson", CelFunctionBinding.from("toJson_dyn", Object.class, HouseFunctions::toJson)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "quantity",
            CelFunctionBinding.from("quantity_string", String.class, HouseFunctions::quantity)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "chunks",
            CelFunctionBinding.from(
                "chunks_list_list", List.class, List.class, HouseFunctions::chunks)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "listed",
            CelFunctionBinding.from(
                "listed_list_string", List.class, String.class, HouseFunctions::listed),
            CelFunctionBinding.from(
                "listed_string_string",
                String.class,
                String.class,
                (text, ifEmpty) -> text.isEmpty() ? ifEmpty : text)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "tier", CelFunctionBinding.from("tier_string", String.class, HouseFunctions::tier)));
    bindings.addAll(
        CelFunctionBinding.fromOverloads(
            "uuid", CelFunctionBinding.from("uuid_string", String.class, HouseFunctions::uuid)));
    return bindings;
  }

  private static Object uuid(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static Object tier(String text) {
    return ServiceTier.of(text).map(tier -> Integer.toString(tier.number())).orElse("");
  }

  private static Object listed(List<?> items, String ifEmpty) {
    if (!items.stream().allMatch(String.class::isInstance)) {
      throw new IllegalArgumentException(
          "listed takes a list of text; convert each item with string()");
    }
    return items.isEmpty()
        ? ifEmpty
        : String.join(", ", items.stream().map(String::valueOf).toList());
  }

  /** Parses JSON. As elsewhere, nulls are kept, and expressions do not see them. */
  private static Object json(String text) {
    Object read;
    try {
      read = Json.read(text, Object.class);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the text is no JSON", e);
    }
    return Optional.ofNullable(read)
        .flatMap(Values::fromCel)
        .map(OlderValues::ifOlder)
        .orElseThrow(() -> new IllegalArgumentException("the text is null"));
  }

  /** Keys are sorted, so that the same value always gives the same text. */
  private static Object toJson(Object value) {
    return Values.fromCel(value)
        .filter(known -> !(known instanceof Optional))
        .map(known -> Json.write(Values.toJson(OlderValues.ifOlder(known))))
        .orElseThrow(() ->
            new IllegalArgumentException("toJson got null or an optional; unwrap it with orValue"));
  }

  private static Object quantity(String text) {
    Matcher matcher = QUANTITY.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is no quantity; expected one such as 512Mi or 250m");
    }
    BigDecimal number = new BigDecimal(matcher.group(1));
    String unit = matcher.group(2);
    return unit == null
        ? number.doubleValue()
        : number.multiply(FACTORS.getOrDefault(unit, BigDecimal.ONE)).doubleValue();
  }

  private static Object chunks(List<?> list, List<?> sizes) {
    if (sizes.isEmpty()) {
      throw new IllegalArgumentException("chunks needs at least one size");
    }
    List<List<?>> waves = new ArrayList<>();
    int from = 0;
    while (from < list.size()) {
      Object size = sizes.get(Math.min(waves.size(), sizes.size() - 1));
      if (!(size instanceof Number number) || number.longValue() < 1) {
        throw new IllegalArgumentException("a size of chunks is " + size + ", expected 1 or more");
      }
      int to = (int) Math.min(list.size(), from + number.longValue());
      waves.add(List.copyOf(list.subList(from, to)));
      from = to;
    }
    return waves;
  }
}
