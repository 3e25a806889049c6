package dev.tasuki.catalogue.http;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.VariantSource;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The contract variants of {@code http.request}, by system, method and path. */
sealed interface RequestVariants extends VariantSource {
  /** The requests of a {@code tasuki.yml}, and no others. */
  record Declared(List<DeclaredRequest> requests) implements RequestVariants {
    @Override
    public List<Variant> listed() {
      return requests.stream()
          .map(request ->
              variantOf(request)
                  .holding("query", fields(request.query(), true))
                  .holding("headers", fields(request.headers(), true)))
          .toList();
    }

    @Override
    public Optional<String> lookUp(SortedMap<String, String> beside) {
      return Optional.of(
          beside.isEmpty()
              ? "add a system of kind http to tasuki.yml"
              : "or add it to the system's requests in tasuki.yml");
    }
  }

  /**
   * Without a {@code tasuki.yml} any request is taken, a change as the mildest one: what passes the
   * checker with the file then passes without it.
   */
  record Assumed() implements RequestVariants {
    /** Examples, for the reference. */
    @Override
    public List<Variant> listed() {
      PathPattern path = new PathPattern("/flags/{name}");
      return List.of(assumed("flags", "GET", path), assumed("flags", "PUT", path));
    }

    @Override
    public List<String> values(String input, SortedMap<String, String> beside) {
      return takesAny(input) ? List.of() : DeclaredRequest.METHODS;
    }

    @Override
    public boolean takesAny(String input) {
      return !input.equals("method");
    }

    @Override
    public Optional<String> refusal(SortedMap<String, String> chosen) {
      return PathPattern.parse(chosen.getOrDefault("path", "")).isPresent()
          ? Optional.empty()
          : Optional.of("it is no path like /flags/{flag}, whose values are given under params");
    }

    @Override
    public Variant variant(SortedMap<String, String> chosen) {
      return assumed(
          chosen.getOrDefault("system", ""),
          chosen.getOrDefault("method", ""),
          new PathPattern(chosen.getOrDefault("path", "")));
    }

    private static Variant assumed(String system, String method, PathPattern path) {
      return variantOf(
          new DeclaredRequest(
              system,
              method,
              path,
              Risk.REVERSIBLE,
              List.of(),
              List.of(),
              Optional.empty(),
              Optional.empty()));
    }
  }

  private static Variant variantOf(DeclaredRequest request) {
    Variant variant =
        Variant.when("system", request.system())
            .and("method", request.method())
            .and("path", request.path().text())
            .holding("params", fields(request.path().placeholders(), false));
    if (DeclaredRequest.reads(request.method())) {
      return variant.onlyReads().allowing(Map.of("body", List.of()));
    }
    if (!request.risk().changes()) {
      return variant.onlyReads();
    }
    Timing timing = Timing.ofChange(TargetKind.NONE);
    return variant
        .risk(request.risk())
        .repeat(request.repeat())
        .timing(request.idempotency().map(by -> timing.remembering(by.window())).orElse(timing));
  }

  private static List<ContractSchema.Input> fields(List<String> names, boolean optional) {
    return names.stream()
        .map(name ->
            new ContractSchema.Input(
                name,
                new ValueType.Text(),
                "A value of the request.",
                "VALUE",
                Optional.empty(),
                Optional.of("1000"),
                Optional.empty(),
                Optional.empty(),
                optional,
                false,
                false,
                false,
                List.of(),
                List.of()))
        .toList();
  }
}
