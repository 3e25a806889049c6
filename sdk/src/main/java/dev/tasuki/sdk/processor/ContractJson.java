package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.internal.DurationSyntax;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the elements of {@link Action}, and writes the contract that docs/develop/sdk.md
 * describes.
 */
final class ContractJson {
  private static final int FORMAT = 1;
  private static final int LONGEST_NAME = 100;
  private static final String WORD = "[a-z][a-z0-9]*(?:-[a-z0-9]+)*";
  private static final List<String> ONLY_FOR_CHANGES =
      List.of(
          "risk", "undo", "undoNotNeeded", "facts", "idempotent", "tokenLifetime", "visibleAfter");
  private static final Pattern RBAC =
      Pattern.compile("([a-z]+(?:, ?[a-z]+)*) ([a-z0-9-]+)(?:\\.([a-z0-9.-]+))?(/[a-z-]+)?");
  private static final Pattern INPUT_REFERENCE =
      Pattern.compile("\\$\\{ *input\\.(\\w+)[\\w.]* *}");

  private final ActionClass action;
  private final Action declared;

  private ContractJson(ActionClass action) {
    this.action = action;
    this.declared = action.declared();
  }

  static Json of(ActionClass action, Optional<String> undo) {
    return new ContractJson(action).write(undo);
  }

  private Json write(Optional<String> undo) {
    String name = declared.name();
    require(
        name.length() <= LONGEST_NAME && name.matches(WORD + "(?:\\." + WORD + ")+"),
        "The name \""
            + name
            + "\" is invalid. Write lower-case words joined by dots, such as \"flags.set-all\", in at most "
            + LONGEST_NAME
            + " characters.");
    require(
        !declared.summary().isBlank(),
        "The summary is blank. Say in one sentence what the action does.");
    for (String key : WrittenValues.of(action.element(), Action.class).keySet()) {
      require(
          action.changes() || !ONLY_FOR_CHANGES.contains(key),
          "A read cannot have " + key + ". Remove it, or implement Change.");
    }
    String plugin = name.substring(0, name.indexOf('.'));
    require(
        !Set.of("tasuki", "folder").contains(plugin),
        "A name cannot begin with \"" + plugin + "\", which is reserved.");
    for (String fact : declared.facts()) {
      require(
          !fact.isBlank() && !fact.equals("implementation"),
          "A fact cannot be named \"" + fact + "\". Choose another name.");
    }
    JsonFields json =
        new JsonFields()
            .put("format", FORMAT)
            .put("name", name)
            .put("class", action.binaryName())
            .put("summary", declared.summary())
            .put("summaryJa", declared.summaryJa())
            .put("target", declared.target().name().toLowerCase(Locale.ROOT))
            .put(
                "risk", action.changes() ? declared.risk().name().toLowerCase(Locale.ROOT) : "read")
            .put("repeat", repeat())
            .put("probe", action.probes());
    return addTimes(json)
        .put("undo", undo)
        .put("undoNotNeeded", declared.undoNotNeeded())
        .put("facts", List.of(declared.facts()))
        .put("permissions", permissions())
        .put("manual", manual())
        .put("input", new SchemaJson(plugin, true).of(action.input()))
        .put("output", new SchemaJson(plugin, false).of(action.output()))
        .json();
  }

  private String repeat() {
    if (!declared.tokenLifetime().isEmpty()) {
      require(
          !declared.idempotent(),
          "Set either idempotent or tokenLifetime. A change that needs a token is not idempotent by itself.");
      return "token";
    }
    if (declared.idempotent() || !action.changes()) {
      return "safe";
    }
    return action.probes() ? "probe" : "ask";
  }

  private JsonFields addTimes(JsonFields json) {
    Duration timeout = duration("timeout", declared.timeout(), "1s", "1d");
    Duration request = duration("requestTimeout", declared.requestTimeout(), "1s", "1h");
    require(
        request.compareTo(timeout) <= 0,
        "requestTimeout ("
            + declared.requestTimeout()
            + ") must not exceed timeout ("
            + declared.timeout()
            + "). Set both.");
    json.put("timeout", timeout)
        .put("requestTimeout", request)
        .put(
            "visibleAfter",
            action.changes()
                ? duration("visibleAfter", declared.visibleAfter(), "0s", "1h")
                : Duration.ZERO);
    return declared.tokenLifetime().isEmpty()
        ? json
        : json.put(
            "tokenLifetime", duration("tokenLifetime", declared.tokenLifetime(), "10m", "365d"));
  }

  private Duration duration(String key, String text, String min, String max) {
    return DurationSyntax.parse(text)
        .filter(time -> time.compareTo(DurationSyntax.parse(min).orElseThrow()) >= 0)
        .filter(time -> time.compareTo(DurationSyntax.parse(max).orElseThrow()) <= 0)
        .orElseThrow(() ->
            new Mistake(
                action.element(),
                key
                    + " is \""
                    + text
                    + "\". Write a duration with its unit, from "
                    + min
                    + " to "
                    + max
                    + "."));
  }

  private List<Json> permissions() {
    List<Json> all = new ArrayList<>();
    for (String iam : declared.iam()) {
      require(
          iam.matches("[a-z0-9-]+:[A-Za-z0-9*]+"),
          "The IAM action \"" + iam + "\" is invalid. Write it like \"sqs:PurgeQueue\".");
      require(
          declared.target() != Action.Target.NONE,
          "An action with iam needs target = Action.Target.ACCOUNT or CLUSTER.");
      all.add(new JsonFields().put("system", "iam").put("action", iam).json());
    }
    for (String rbac : declared.rbac()) {
      Matcher parts = RBAC.matcher(rbac);
      require(
          parts.matches(),
          "The Kubernetes permission \""
              + rbac
              + "\" is invalid. Write it like \"get,patch deployments.apps/scale\".");
      require(
          declared.target() == Action.Target.CLUSTER,
          "An action with rbac needs target = Action.Target.CLUSTER.");
      all.add(
          new JsonFields()
              .put("system", "rbac")
              .putAlways("group", Objects.toString(parts.group(3), ""))
              .put("resource", parts.group(2) + Objects.toString(parts.group(4), ""))
              .put("verbs", List.of(parts.group(1).split(", ?", -1)))
              .json());
    }
    for (String what : declared.permissions()) {
      require(!what.isBlank(), "An entry of permissions is blank.");
      all.add(new JsonFields().put("system", "integration").put("what", what).json());
    }
    return all;
  }

  private List<String> manual() {
    for (String line : declared.manual()) {
      require(
          !line.isBlank() && !line.contains("\n"),
          "Each entry of manual must be exactly one line.");
      require(
          !INPUT_REFERENCE.matcher(line).replaceAll(" ").contains("${"),
          "The manual line \"" + line + "\" can use only ${input.NAME}.");
      INPUT_REFERENCE
          .matcher(line)
          .results()
          .forEach(reference ->
              require(
                  action.input().field(reference.group(1)).isPresent(),
                  "The manual line \""
                      + line
                      + "\" uses \""
                      + reference.group(1)
                      + "\", which is not an input."));
    }
    return List.of(declared.manual());
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new Mistake(action.element(), message);
    }
  }
}
