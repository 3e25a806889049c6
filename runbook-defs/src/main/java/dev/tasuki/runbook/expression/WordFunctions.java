package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.values.type.Values;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code fill("{0} of {1}", a, b)} puts values into a phrase, which can so be translated whole.
 * {@code translated(x)} is {@code {"en": x, "ja": x}} until {@link PhraseTexts} has put the
 * Japanese in.
 */
final class WordFunctions {
  static final String FILL = "fill";
  static final String TRANSLATED = "translated";
  static final Pattern PLACE = Pattern.compile("\\{(\\d)}");

  private static final int MOST_VALUES = 6;

  private WordFunctions() {}

  static List<CelFunctionDecl> declarations() {
    List<CelOverloadDecl> fills = new ArrayList<>();
    for (int values = 1; values <= MOST_VALUES; values++) {
      List<CelType> types = new ArrayList<>(List.of(SimpleType.STRING));
      types.addAll(Collections.nCopies(values, SimpleType.DYN));
      fills.add(CelOverloadDecl.newGlobalOverload(FILL + values, SimpleType.STRING, types));
    }
    TypeParamType any = TypeParamType.create("T");
    return List.of(
        CelFunctionDecl.newFunctionDeclaration(FILL, fills),
        CelFunctionDecl.newFunctionDeclaration(
            TRANSLATED,
            CelOverloadDecl.newGlobalOverload(
                TRANSLATED, MapType.create(SimpleType.STRING, any), any)));
  }

  static List<CelFunctionBinding> bindings() {
    List<CelFunctionBinding> fills = new ArrayList<>();
    for (int values = 1; values <= MOST_VALUES; values++) {
      List<Class<?>> types = new ArrayList<>(List.of(String.class));
      types.addAll(Collections.nCopies(values, Object.class));
      fills.add(CelFunctionBinding.from(FILL + values, types, WordFunctions::fill));
    }
    List<CelFunctionBinding> all = new ArrayList<>(CelFunctionBinding.fromOverloads(FILL, fills));
    all.add(CelFunctionBinding.from(TRANSLATED, Object.class, x -> Map.of("en", x, "ja", x)));
    return all;
  }

  /** In one pass, so that a value which holds {@code {0}} stays as it is. */
  private static String fill(Object[] given) {
    return PLACE
        .matcher((String) given[0])
        .replaceAll(place -> Matcher.quoteReplacement(value(given, place.group(1))));
  }

  private static String value(Object[] given, String place) {
    int index = Integer.parseInt(place) + 1;
    if (index >= given.length) {
      throw new IllegalArgumentException("fill has no value for {" + place + "}");
    }
    return Values.fromCel(given[index])
        .flatMap(OlderValues::text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the value for {" + place + "} is no text; join a list: .join(\", \")"));
  }
}
