package dev.tasuki.catalogue.declared;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads the JSON that the SDK's annotation processor writes for an action. The file is outside
 * data, so everything that the rest of Tasuki assumes of a contract is checked here. Unknown keys
 * are ignored: an SDK that adds one which matters raises the format.
 */
public final class ContractFile {
  /** Where a jar has one {@code NAME.json} for each of its actions. */
  public static final String FOLDER = "META-INF/tasuki/actions/";

  public static final int MOST_BYTES = 128 * 1024;

  private static final int FORMAT = 1;
  private static final int DEEPEST = 40;
  private static final int LONGEST_SHOWN = 160;
  private static final Duration CHANGE_HEARTBEAT = Duration.ofSeconds(10);
  private static final Duration SHORTEST_TOKEN = Duration.ofMinutes(10);
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{ *input\\.(\\w+)[\\w.]* *}");
  private static final ObjectMapper JSON =
      new ObjectMapper(
              JsonFactory.builder()
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private ContractFile() {}

  /**
   * Reads a contract, whose undo is only named until {@link UndoLinks#link} fills it in.
   *
   * @param originOf gets the name of the action's class
   * @throws RunbookException that says what is wrong, and where
   */
  public static DeclaredAction read(byte[] json, Function<String, ActionOrigin> originOf) {
    ContractNode root = parse(json);
    checkFormat(root.get("format"));
    String name = name(root.get("name"));
    ActionOrigin origin =
        originOf.apply(root.get("class").matching("[\\p{javaJavaIdentifierPart}.]+"));
    Risk risk = root.get("risk").oneOf(EnumSet.allOf(Risk.class));
    Repeat repeat =
        root.get("repeat")
            .oneOf(EnumSet.range(Repeat.SAFE, risk.changes() ? Repeat.ASK : Repeat.SAFE));
    ContractFields fields = new ContractFields(origin instanceof ActionOrigin.Bundled);
    List<ContractSchema.Input> inputs = fields.of(root.get("input"), name + ".Input");
    return new DeclaredAction(
        name,
        fields.sentence(root, "summary"),
        root.find("target")
            .map(target -> target.oneOf(EnumSet.allOf(TargetKind.class)))
            .orElse(TargetKind.NONE),
        risk,
        repeat,
        timing(root, risk, repeat),
        inverse(root, risk),
        root.list("permissions").stream().map(ContractFile::permission).toList(),
        risk.changes()
            ? root.list("facts").stream()
                .map(fact -> fact.matching("(?!" + DeclaredAction.IMPLEMENTATION + "$).{1,100}"))
                .toList()
            : List.of(),
        root.list("manual").stream()
            .map(line -> manual(line, inputs))
            .filter(line -> !line.isEmpty())
            .toList(),
        inputs,
        fields.of(root.get("output"), name + ".Output"),
        origin,
        fields.japanese());
  }

  /** Returns text from a jar as a message may quote it. */
  public static String shown(String text) {
    return ShortText.of(VisibleText.ofCode(VisibleText.of(text)), LONGEST_SHOWN);
  }

  private static ContractNode parse(byte[] json) {
    if (json.length > MOST_BYTES) {
      throw ContractNode.invalid(Text.of("declared.too-large", MOST_BYTES / 1024));
    }
    try {
      return new ContractNode("", JSON.readTree(json));
    } catch (IOException e) {
      String cause =
          e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.toString();
      throw new RunbookException(
          RunbookError.OWN_ACTION_INVALID,
          Text.of("declared.no-json", shown(cause.replaceFirst("(?s) \\(.*", ""))),
          e);
    }
  }

  private static void checkFormat(ContractNode format) {
    if (!format.json().isInt() || format.json().intValue() < 1) {
      throw format.wrongValue();
    }
    if (format.json().intValue() > FORMAT) {
      throw ContractNode.invalid(
          Text.of("declared.newer-format", format.json().intValue(), FORMAT));
    }
  }

  private static String name(ContractNode name) {
    if (!DeclaredAction.isName(name.text())) {
      throw ContractNode.invalid(Text.of("declared.no-name", shown(name.text())));
    }
    return name.text();
  }

  private static Timing timing(ContractNode root, Risk risk, Repeat repeat) {
    Duration attempt = root.get("timeout").duration(Duration.ofSeconds(1));
    Timing ofRead = Timing.ofRead();
    return new Timing(
        root.get("requestTimeout").duration(Duration.ofSeconds(1)),
        risk.changes() ? root.get("visibleAfter").duration(Duration.ZERO) : Duration.ZERO,
        attempt,
        risk.changes() ? CHANGE_HEARTBEAT : ofRead.heartbeat(),
        Collections.max(List.of(ofRead.total(), attempt.multipliedBy(2))),
        repeat == Repeat.TOKEN
            ? Optional.of(root.get("tokenLifetime").duration(SHORTEST_TOKEN))
            : Optional.empty());
  }

  private static Inverse inverse(ContractNode root, Risk risk) {
    if (!risk.changes()) {
      return new Inverse.NotNeeded("It changes nothing.");
    }
    return root.find("undo")
        .<Inverse>map(undo -> Inverse.ByAction.of(name(undo)))
        .or(() -> root.find("undoNotNeeded").map(why -> new Inverse.NotNeeded(why.sentence())))
        .orElseGet(Inverse.Unknown::new);
  }

  /** These are written into roles and policies, so they have only the characters of names. */
  private static Permission permission(ContractNode node) {
    return switch (node.get("system").text()) {
      case "iam" -> new Permission.Iam(node.get("action").matching("[-\\w]+:[-\\w*]+"));
      case "rbac" ->
          new Permission.Rbac(
              node.find("group").map(group -> group.matching("[-a-z0-9.]*")).orElse(""),
              node.get("resource").matching("[-a-z0-9]+(?:/[-a-z0-9]+)?"),
              node.list("verbs").stream().map(verb -> verb.matching("[a-z]+")).toList());
      case "integration" -> new Permission.Integration(node.get("what").sentence());
      default -> throw node.get("system").wrongValue();
    };
  }

  /** A line may name inputs, but has no other expression for a front end to evaluate. */
  private static String manual(ContractNode node, List<ContractSchema.Input> inputs) {
    String line = node.matching(".*").strip();
    List<String> names = inputs.stream().map(ContractSchema.Input::name).toList();
    String rest =
        PLACEHOLDER.matcher(line).replaceAll(found -> names.contains(found.group(1)) ? " " : "$0");
    if (rest.contains("${")) {
      throw ContractNode.invalid(Text.of("declared.wrong-manual", node.path(), "${input.NAME}"));
    }
    return line;
  }
}
