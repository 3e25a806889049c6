package dev.tasuki.e2e.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.protocol.api.UploadAnswer;
import dev.tasuki.runs.file.RunFile;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.FileReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** A binary file goes from the console's form to a host, and a longer one comes back. */
record FileStory(Sandbox sandbox, Path folder) {
  static final String RUNBOOK = "add-line";

  void play() throws IOException {
    byte[] random = new byte[1_300_000];
    new Random(1).nextBytes(random);
    byte[] content = Bytes.concat(random, "\r\n--\r\n".getBytes(UTF_8));
    FileReference given = FileReference.of("注文_1_.bin", content);
    Visitor hanako = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.HANAKO));
    Recovery runs = Recovery.watching(sandbox);

    String run = startInTheConsole(content);
    var _ = runs.await(run, "asks", view -> !view.open().approvals().isEmpty());
    assertThat(hanako.approve(run).text())
        .contains("DATA=the file 注文_1_.bin, 1,300,006 bytes, " + given.digest())
        .contains("Download 注文_1_.bin");
    RunView end =
        runs.await(run, "ends", view -> view.state().ended() || !view.open().held().isEmpty());
    assertThat(end.state()).as(end.progress().now()).isEqualTo(RunState.DONE);

    Path saved = folder.resolve("saved");
    Cli cli = new Cli(sandbox, DemoPerson.HANAKO);
    assertThat(cli.say("show", run)).contains("--download FOLDER");
    assertThat(cli.say("show", run, "--download", saved.toString())).contains("Saved");
    assertThat(Files.readString(saved.resolve("data/注文_1_.bin"), ISO_8859_1))
        .isEqualTo(new String(content, ISO_8859_1));
    assertThat(Files.readString(saved.resolve("add.longer/_b_結果.html"), ISO_8859_1))
        .isEqualTo(new String(content, ISO_8859_1) + "added\n");

    RunFile returned = Json.read(cli.say("show", run, "--files", "-o", "json"), RunFile[].class)[1];
    Visitor.Seen download = hanako.get(ConsoleLinks.runPath(run) + "/files/" + returned.id());
    assertThat(download.header("Content-Type")).isEqualTo("application/octet-stream");
    assertThat(download.header("X-Content-Type-Options")).isEqualTo("nosniff");
    assertThat(download.header("Content-Disposition"))
        .isEqualTo(
            "attachment; filename=\"_b___.html\"; filename*=UTF-8''_b_%E7%B5%90%E6%9E%9C.html");

    String config = sandbox.configuration().toString();
    Path bundle = folder.resolve("bundle.zip");
    assertThat(
            Cli.run(
                    List.of(
                        "evidence", "export", run, "--config", config, "--out", bundle.toString()))
                .text())
        .contains("Intact")
        .doesNotContain("NOT ONE RUN");
    assertThat(EvidenceBundle.read(bundle).parts().values()).contains(content);
    String beginning = new String(content, 0, 32, ISO_8859_1);
    try (Stream<Path> stored = Files.walk(sandbox.folder().resolve("evidence"))) {
      assertThat(stored.filter(file -> file.toFile().length() >= content.length))
          .hasSizeGreaterThan(1)
          .allSatisfy(file -> assertThat(file).content(ISO_8859_1).doesNotContain(beginning));
    }

    onlyOwnFilesAndParametersStartARun(given, returned.reference());
  }

  private String startInTheConsole(byte[] content) {
    Visitor taro = Visitor.signedIn(sandbox.starterUrl(), sandbox.person(DemoPerson.TARO));
    String form = "/console/runbooks/" + RUNBOOK;
    Map<String, String> typed = Map.of("target", "prod-a", "mode", "execute", "reason", "試す");
    byte[] tooLarge = new byte[FileReference.MOST_BYTES + 1];
    assertThat(taro.upload(form, typed, "chosen.value.data", "big.bin", tooLarge).text())
        .contains("big.bin is larger than 5 MiB");
    assertThat(
            taro.upload(
                    form,
                    Map.of("mode", "execute", "target", "nowhere"),
                    "chosen.value.data",
                    "a.txt",
                    new byte[0])
                .text())
        .as("a refused form keeps its file")
        .contains("Use a.txt, unless");
    Visitor.Seen plan = taro.upload(form, typed, "chosen.value.data", "注文 (1).bin", content);
    assertThat(plan.text()).contains("試す", "注文_1_.bin, 1,300,006 bytes");
    return taro.start(plan, "prod-a");
  }

  private void onlyOwnFilesAndParametersStartARun(FileReference given, FileReference returned)
      throws IOException {
    StarterApi api = new StarterApi(sandbox.starterUrl());
    DemoPerson taro = sandbox.person(DemoPerson.TARO);
    StarterApi.Answer uploaded = api.post("/api/v1/files?name=empty.txt", taro, "");
    assertThat(uploaded.status()).as(uploaded.body()).isEqualTo(200);
    String ofTaro = Json.read(uploaded.body(), UploadAnswer.class).reference();

    // Without an option, curl calls any body a form.
    assertThat(
            new Visitor(sandbox.starterUrl())
                .post("/api/v1/files?name=a", "a=%&b", "Authorization", "Bearer " + taro.token())
                .html())
        .contains(FileReference.of("a", "a=%&b".getBytes(UTF_8)).written());

    assertThat(plan(ofTaro, taro).status()).isEqualTo(200);
    DemoPerson hanako = sandbox.person(DemoPerson.HANAKO);
    assertThat(plan(given.written(), hanako).status()).as("to run it again").isEqualTo(200);
    for (String foreign : List.of(ofTaro, returned.written())) {
      assertThat(plan(foreign, hanako).body()).contains("which you have not uploaded");
    }
    Path own = Files.writeString(folder.resolve("own.csv"), "1,a\n");
    assertThat(
            new Cli(sandbox, DemoPerson.HANAKO)
                .say("start", RUNBOOK, "--target", "prod-a", "--file", "data=" + own))
        .contains(RUNBOOK + ":prod-a:");
  }

  private StarterApi.Answer plan(String reference, DemoPerson person) {
    return new StarterApi(sandbox.starterUrl())
        .post(
            "/api/v1/plans",
            person,
            Json.write(
                Map.of(
                    "runbook",
                    RUNBOOK,
                    "target",
                    "prod-a",
                    "parameters",
                    Map.of("data", reference))));
  }
}
