package dev.tasuki.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.scenario.OnCallResponders;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.yaml.YamlWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Gives a sandbox the examples with their runners and systems, and starts and approves runs. */
record ExampleRuns(Sandbox sandbox) {
  static final Path HOME = Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath();
  static final String ADMIN_PASSWORD = "persimmons-dry-under-eaves";

  private static final Path EXAMPLES = HOME.resolve("docs/examples/scripts");

  /** Takes the named runners and all systems from the examples, with the addresses of a test. */
  void configure(UnaryOperator<String> withAddresses, String... runners) throws IOException {
    secret("db-admin", ADMIN_PASSWORD);
    secret("github", "unused");

    ObjectNode examples =
        tree(
            withAddresses
                .apply(Files.readString(EXAMPLES.resolve("tasuki.yml")))
                .replaceAll("https://\\w+\\.example\\.com", sandbox.systems().url())
                .replace("/run/secrets/", sandbox.folder() + "/"));
    String usual = Files.readString(sandbox.configuration());
    ObjectNode all = tree(usual);
    all.putArray("runbooks").add(EXAMPLES.toString());
    all.putArray("shipped");
    all.withArray("/people/groups/" + DemoPerson.ON_CALL).add(DemoPerson.JIRO);
    all.set("runners", examples.withObject("/runners").retain(List.of(runners)));
    all.withObject("/systems").setAll(examples.withObject("/systems"));

    // By its first line the folder is known as a sandbox's.
    sandbox.configure(
        _ -> usual.lines().findFirst().orElseThrow() + "\n" + YamlWriter.write(Json.tree(all)));
  }

  void secret(String name, String value) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(sandbox.folder().resolve(name), value),
        PosixFilePermissions.fromString("rw-------"));
  }

  RunView expect(RunState state, String runbook, String target, Map<String, Object> parameters) {
    return finish(state, start(runbook, target, parameters));
  }

  RunView finish(RunState state, String run) {
    RunView end = approveUntil(run, view -> view.state().ended());
    assertThat(end.state()).as(end.progress().now()).isEqualTo(state);
    return end;
  }

  String start(String runbook, String target, Map<String, Object> parameters) {
    return new OnCallResponders(sandbox)
        .start(runbook, target, new TreeMap<>(parameters), "execute");
  }

  /** Fails if the run is held, and aborts it then, so that the next test gets its lock. */
  RunView approveUntil(String run, Predicate<RunView> reached) {
    OnCallResponders responders = new OnCallResponders(sandbox);
    return Recovery.watching(sandbox)
        .await(
            run,
            "goes on",
            view -> {
              view.open().approvals().forEach(gate -> responders.approve(run, gate));
              if (!view.open().held().isEmpty()) {
                responders.abort(run, false);
                throw new AssertionError(view.open().held().getFirst().why());
              }
              return view.state().ended() || reached.test(view);
            });
  }

  private static ObjectNode tree(String yaml) {
    return Json.mapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }
}
