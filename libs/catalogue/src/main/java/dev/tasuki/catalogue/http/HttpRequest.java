package dev.tasuki.catalogue.http;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variants;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** {@code http.request}: one request to a team's own API, as {@code tasuki.yml} declares it. */
public final class HttpRequest {
  public static final String NAME = "http.request";

  /** Stands in the manual line for params, query, headers and body. */
  public static final String VALUES = "VALUES";

  /** The constant inputs that name a declared request. */
  public static final List<String> NAMED_BY = List.of("system", "method", "path");

  /** Where no {@code tasuki.yml} is known. Starter and worker never use this one. */
  public static final ActionContract<Input, Output> CONTRACT =
      contract(new RequestVariants.Assumed());

  private HttpRequest() {}

  /** The contract of these requests, which refuses all others. */
  public static ActionContract<Input, Output> of(List<DeclaredRequest> requests) {
    return contract(new RequestVariants.Declared(List.copyOf(requests)));
  }

  /** Whether this catalogue was made without a {@code tasuki.yml}. */
  public static boolean isAssumedIn(Catalogue catalogue) {
    return catalogue
        .find(NAME)
        .filter(contract -> contract.variants().source() instanceof RequestVariants.Assumed)
        .isPresent();
  }

  private static ActionContract<Input, Output> contract(RequestVariants requests) {
    return ActionContract.change(NAME, Input.class, Output.class)
        .summary("Sends a request to your own API; tasuki.yml declares its risk and repeat class.")
        .integration("a system of kind `http` that declares the request")
        .approvalRestsOn("system", "access")
        .manual("Send ${input.method} ${input.path} to ${input.system}: " + VALUES)
        .variants(Variants.of(NAMED_BY, requests))
        .build();
  }

  public record Input(
      @Describe(value = "A system of kind `http` in tasuki.yml.", example = "flags")
          @Constant
          @Targets
          @Bounds(max = "63")
          String system,
      @Describe(value = "The method. GET and HEAD read; the others change.", example = "PUT")
          @Constant
          @Bounds(max = "6")
          String method,
      @Describe(
              value = "The path as tasuki.yml declares it, with its placeholders.",
              example = "/flags/{name}")
          @Constant
          @Targets
          @Bounds(max = "250")
          String path,
      @Describe(value = "A value for each placeholder of the path.", example = "{ name: checkout }")
          @Preset("{}")
          @Bounds(max = "24")
          Map<String, String> params,
      @Describe(value = "The query, by names that tasuki.yml declares.", example = "{ env: prod }")
          @Preset("{}")
          @Bounds(max = "24")
          Map<String, String> query,
      @Describe(value = "Headers, by names that tasuki.yml declares.", example = "{ If-Match: v7 }")
          @Preset("{}")
          @Bounds(max = "24")
          Map<String, String> headers,
      @Describe(value = "For a change: what is sent, as JSON.", example = "{ enabled: false }")
          Optional<Object> body,
      @Describe(value = "404 and 410 are answers, and do not fail the step.", example = "true")
          @Preset("false")
          boolean allowNotFound) {
    public Input {
      params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
      query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
      headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
    }
  }

  @TypeName("http.HttpRequest.Output")
  public record Output(
      @Describe(value = "The status.", example = "200") long status,
      @Describe(
              value = "The answer: its JSON, else its text; `{}` if it has none.",
              example = "{ enabled: false }")
          Object body,
      @Describe(
              value = "The answer to a change was too large to keep, and `body` is `{}`.",
              example = "false")
          boolean truncated) {}
}
