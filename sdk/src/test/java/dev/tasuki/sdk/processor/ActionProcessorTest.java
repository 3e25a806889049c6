package dev.tasuki.sdk.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sdk.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ActionProcessorTest {
  private static final String BASE =
      """
      public abstract class Base<I extends Record, O extends Record> implements Change<I, O> {
        public Preview preview(I in, Context context) { return null; }
        public O apply(I in, Context context) { return null; }
      }
      """;
  private static final String SET =
      """
      @Action(name = "flags.set", summary = "Sets a feature flag.", summaryJa = "フラグを設定します。",
          target = Action.Target.CLUSTER, risk = Risk.DISRUPTIVE, timeout = "2m", tokenLifetime = "1h",
          undo = Restore.class, facts = "on", iam = "sqs:PurgeQueue", rbac = "get,patch deployments.apps/scale",
          permissions = "Flag service: write access", manual = "flagctl set ${input.flag}")
      public class SetFlag extends Base<SetFlag.Input, SetFlag.Output> {
        public enum Mode { FAST, SLOW }
        public record Input(
            @Field(value = "The key.", ja = "キー。", example = "checkout", max = "63", pattern = "[a-z-]+", target = true) String flag,
            @Field(min = "0", max = "100", defaultValue = "100") int percent,
            Optional<Mode> mode,
            @Field(secret = true) String key,
            @Field(min = "1s", defaultValue = "1h30m") Duration lasting,
            @Field(defaultValue = "{}") Map<String, Double> weights) {}
        public record Edit(Instant at, Json detail) {}
        public record Output(boolean previous, List<Edit> edits) {}
        public Probe<Output> probe(Input in, Context context) { return null; }
      }
      """;
  private static final String RESTORE =
      """
      @Action(name = "flags.restore", summary = "Restores.")
      public class Restore extends Base<Restore.Input, Restore.Input> {
        public record Input(String flag, boolean previous) {}
      }
      """;

  private final PluginBuild build;

  ActionProcessorTest(@TempDir Path folder) throws Exception {
    build = new PluginBuild(folder);
    assertThat(
            build.compile(
                Map.of("example.Base", BASE, "example.SetFlag", SET, "example.Restore", RESTORE)))
        .isEmpty();
  }

  @Test
  void theContractHasThePublishedFormatAndCautiousDefaults() throws Exception {
    assertThat(Json.parse(build.contract("flags.set")))
        .isEqualTo(
            Json.parse(Files.readString(Path.of("src/test/resources/contracts/flags.set.json"))));
    assertThat(build.contract("flags.restore"))
        .contains("\"risk\":\"irreversible\",\"repeat\":\"ask\"");
    assertThat(build.classes().toFile().list()).containsOnly("example", "META-INF");
  }

  @Test
  void aRenamedUndoChangesOnlyItsNameInAChangeThatIsNotCompiledAgain() throws Exception {
    String before = build.contract("flags.set");

    assertThat(compile("Restore", RESTORE.replace("flags.restore", "flags.reset"))).isEmpty();

    assertThat(build.contracts().toFile().list())
        .containsOnly("flags.set.json", "flags.reset.json");
    assertThat(build.contract("flags.set"))
        .isEqualTo(before.replace("flags.restore", "flags.reset"));
  }

  @Test
  void aProbeIsInheritedFromABaseClassOrAnInterface() throws Exception {
    String probe = "public Probe<O> probe(I in, Context context) { return null; }";
    String mixin =
        "interface Probing<I extends Record, O extends Record> extends Change<I, O> { default "
            + probe
            + " }";
    for (String base :
        List.of(
            BASE.replace("public O", probe + " public O"),
            BASE,
            BASE.replace("Change<", "Probing<") + mixin)) {
      assertThat(compile("Base", base)).isEmpty();
      assertThat(Json.parse(build.contract("flags.restore")).get("repeat").asString())
          .isEqualTo(base.equals(BASE) ? "ask" : "probe");
    }
  }

  @Test
  void aNewClassIsCheckedAgainstThoseOfEarlierBuilds() throws Exception {
    assertThat(compile("Second", RESTORE.replace("Restore", "Second")))
        .contains("\"flags.restore\" is already used by example.Restore");
    assertThat(compile("Restore", RESTORE.replace("previous", "old")))
        .contains("example.SetFlag: The undo's input \"old\" cannot be filled");
    assertThat(build.contract("flags.restore")).contains("previous");
  }

  @Test
  void aContractGoesWithItsClassOrItsAnnotation() throws Exception {
    Files.delete(build.classes().resolve("example/SetFlag.class"));

    assertThat(compile("Restore", RESTORE.replaceFirst("@Action.*", "")))
        .contains("Restore has no @Action");
    assertThat(build.contracts()).isEmptyDirectory();
  }

  @Test
  void anUnfinishedAnnotationDoesNotCrashTheCompiler() throws Exception {
    assertThat(compile("Restore", RESTORE.replace(", summary = \"Restores.\"", "")))
        .contains("summary");
    assertThat(compile("Restore", RESTORE.replace("\"Restores.\"", "UNKNOWN"))).contains("UNKNOWN");
    assertThat(compile("Restore", RESTORE.replace("extends Base", "extends Unknown")))
        .contains("Unknown");
    assertThat(compile("SetFlag", SET.replace("Restore.class", "Unknown.class")))
        .contains("Unknown");
    assertThat(compile("SetFlag", SET.replace("DISRUPTIVE", "UNKNOWN"))).contains("enum constant");
  }

  private String compile(String name, String source) throws Exception {
    return build.compile(Map.of("example." + name, source)).stream()
        .map(one -> one.getMessage(Locale.ROOT))
        .collect(Collectors.joining("\n"));
  }
}
