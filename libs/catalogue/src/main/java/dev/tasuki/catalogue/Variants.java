package dev.tasuki.catalogue;

import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.NearestName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The variants of a contract, selected by constant inputs.
 *
 * @param by the selecting inputs, most general first; empty if there are none
 * @param source supplies {@link #all}; not called until a runbook uses the action
 * @param open handles unlisted combinations, marked by an extra input; empty if all are listed
 */
public record Variants(List<String> by, VariantSource source, Optional<Open> open) {
  private static final Variants NONE = new Variants(List.of(), List::of, Optional.empty());

  public Variants {
    by = List.copyOf(by);
  }

  /**
   * Combinations that nobody can list, such as custom resources.
   *
   * @param input the constant input that says that this is one, such as {@code apiVersion}
   * @param otherwise what to write for a value that is not listed, such as {@code for a custom
   *     resource add "apiVersion"}
   * @param variant by the values of {@code by} and {@code input}, and of {@code also} where given
   * @param also inputs that may be left out
   */
  public record Open(
      String input,
      String otherwise,
      Function<SortedMap<String, String>, Variant> variant,
      List<String> also) {
    public Open {
      also = List.copyOf(also);
    }

    public Open(
        String input, String otherwise, Function<SortedMap<String, String>, Variant> variant) {
      this(input, otherwise, variant, List.of());
    }
  }

  /** No constant input decides anything. */
  public static Variants none() {
    return NONE;
  }

  /** One constant input decides. */
  public static Variants of(String by, List<Variant> all) {
    List<Variant> fixed = List.copyOf(all);
    return of(List.of(by), () -> fixed);
  }

  public static Variants of(List<String> by, VariantSource source) {
    return new Variants(by, source, Optional.empty());
  }

  /** A constant map, which may be left out, decides the type of the answer and nothing else. */
  public static Variants shapedBy(String input, Function<Map<?, ?>, VariantAnswer> answer) {
    return of(List.of(), new Shaped(input, answer));
  }

  private record Answered(
      ActionContract<?, ?> contract, Optional<String> shape, ContractFacts facts) {}

  private static final class Shaped implements VariantSource {
    private final String input;
    private final Function<Map<?, ?>, VariantAnswer> answer;
    private volatile @Nullable Answered last;

    Shaped(String input, Function<Map<?, ?>, VariantAnswer> answer) {
      this.input = input;
      this.answer = answer;
    }

    @Override
    public List<Variant> listed() {
      return List.of();
    }

    /** The checks of one call ask for the same facts several times. */
    ContractFacts facts(ActionContract<?, ?> contract, SortedMap<String, ?> with) {
      Optional<String> shape = Optional.<Object>ofNullable(with.get(input)).map(Json::write);
      Answered known = last;
      if (known == null || !known.contract.equals(contract) || !known.shape.equals(shape)) {
        known = new Answered(contract, shape, contract.facts(of(with)));
        last = known;
      }
      return known.facts;
    }

    Variant of(SortedMap<String, ?> with) {
      return given(with, input)
          .map(value -> Variant.when(input, value))
          .orElseGet(Variant::always)
          .answers(answer.apply(with.get(input) instanceof Map<?, ?> map ? map : Map.of()));
    }
  }

  /** The inputs by whose values the facts of a call are found. */
  public List<String> deciding() {
    List<String> inputs = new ArrayList<>(by);
    open.ifPresent(other -> inputs.add(other.input()));
    if (source instanceof Shaped shaped) {
      inputs.add(shaped.input);
    }
    return inputs;
  }

  /** See {@link VariantSource#listed}. */
  public List<Variant> all() {
    List<Variant> all = source.listed();
    Set<String> inputs = Set.copyOf(by);
    for (Variant variant : all) {
      if (!variant.when().keySet().equals(inputs)) {
        throw new IllegalStateException("a variant decides by " + variant.when() + ", not " + by);
      }
    }
    return all;
  }

  /** Also for what is not listed. */
  public Variants orElse(Open other) {
    return new Variants(by, source, Optional.of(other));
  }

  public boolean isEmpty() {
    return by.isEmpty();
  }

  /** The values that an input may have beside these. */
  List<String> values(String input, SortedMap<String, String> beside) {
    return source.values(input, beside);
  }

  Choice choose(ActionContract<?, ?> contract, SortedMap<String, ?> with) {
    if (source instanceof Shaped shaped) {
      return shaped.facts(contract, with);
    }
    String action = contract.name();
    SortedMap<String, String> chosen = new TreeMap<>();
    if (open.isPresent() && given(with, open.get().input()).isPresent()) {
      return open(contract, with, open.get());
    }
    for (String input : by) {
      List<String> known = values(input, chosen);
      Optional<String> value = given(with, input);
      if (value.isEmpty()) {
        return new Choice.Missing(action, input, known);
      }
      if (!known.contains(value.get()) && !source.takesAny(input)) {
        return new Choice.Unknown(
            action,
            input,
            value.get(),
            known,
            beside(chosen),
            open.map(Open::otherwise)
                .or(() ->
                    source
                        .lookUp(chosen)
                        .filter(_ -> NearestName.of(value.get(), known).isEmpty())),
            Optional.empty());
      }
      chosen.put(input, value.get());
    }
    Optional<String> refusal = source.refusal(chosen);
    if (refusal.isPresent()) {
      String value = String.valueOf(chosen.remove(by.getLast()));
      return new Choice.Unknown(
          action, by.getLast(), value, List.of(), beside(chosen), Optional.empty(), refusal);
    }
    return contract.facts(source.variant(chosen));
  }

  private Choice open(ActionContract<?, ?> contract, SortedMap<String, ?> with, Open other) {
    SortedMap<String, String> chosen = new TreeMap<>();
    List<String> needed = new ArrayList<>(by);
    needed.add(other.input());
    for (String input : needed) {
      Optional<String> value = given(with, input);
      if (value.isEmpty()) {
        return new Choice.Missing(contract.name(), input, List.of());
      }
      chosen.put(input, value.get());
    }
    other.also().forEach(input -> given(with, input).ifPresent(value -> chosen.put(input, value)));
    return contract.facts(other.variant().apply(chosen));
  }

  private static Optional<String> given(SortedMap<String, ?> with, String input) {
    return Optional.<Object>ofNullable(with.get(input))
        .map(ContractFacts::constant)
        .filter(text -> !text.isEmpty());
  }

  private static String beside(SortedMap<String, String> chosen) {
    return String.join(
        ", ", chosen.entrySet().stream().map(e -> e.getKey() + " " + e.getValue()).toList());
  }
}
