package dev.tasuki.sandbox.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.testing.PluginJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnSettingsTest {
  @TempDir private Path folder;

  private OwnSettings settings() throws IOException {
    return new OwnSettings(
        Files.writeString(
            folder.resolve("tasuki.yml"),
            "plugins: { folder: jars, flags: { secrets: { a: 'file:a', b: 'env:B' } } }"));
  }

  @Test
  void theFolderAndTheSecretsOfPluginsStayRelativeToTheUsersFile() throws IOException {
    JsonNode plugins = settings().read(Locale.ENGLISH).taken().path("plugins");

    assertThat(plugins.at("/folder").asText()).isEqualTo(folder.resolve("jars").toString());
    assertThat(plugins.at("/flags/secrets/a").asText()).isEqualTo("file:" + folder.resolve("a"));
    assertThat(plugins.at("/flags/secrets/b").asText()).isEqualTo("env:B");
  }

  @Test
  void runnersAreTakenWithTheirFilesAndNeedNoRestart() throws IOException {
    OwnSettings.Sections none = settings().read(Locale.ENGLISH);
    Path file = folder.resolve("tasuki.yml");
    Files.writeString(
        file,
        Files.readString(file)
            + """

            runners:
              app:
                ssh: { known-hosts: known, jump: { key: "file:jump", certificate: jump.pub } }
                secrets: { certificate: "aws-parameter:/tls" }
                identities: { deploy: { key: "file:deploy", certificate: deploy.pub } }
              tools: { job: { namespace: ops } }
            """);

    OwnSettings.Sections read = new OwnSettings(file).read(Locale.ENGLISH);

    JsonNode app = read.taken().at("/runners/app");
    assertThat(app.at("/ssh/known-hosts").asText()).isEqualTo(folder + "/known");
    assertThat(app.findValuesAsText("key"))
        .containsExactlyInAnyOrder("file:" + folder + "/jump", "file:" + folder + "/deploy");
    assertThat(app.findValuesAsText("certificate"))
        .containsExactlyInAnyOrder(
            folder + "/jump.pub", "aws-parameter:/tls", folder + "/deploy.pub");
    assertThat(read.sshRunners()).containsExactly("app");
    assertThat(read.needingARestart()).isEqualTo(none.needingARestart());
  }

  @Test
  void aNewJarNeedsOneRestartOnceItHasStoppedGrowing() throws IOException {
    OwnSettings settings = settings();
    OwnSettings.Sections before = settings.read(Locale.ENGLISH);

    PluginJars.ofContracts(folder.resolve("jars/flags.jar"), PluginJars.contract("flags.set"));

    assertThat(settings.hasChanged()).isFalse();
    assertThat(settings.hasChanged()).isTrue();
    assertThat(settings.read(Locale.ENGLISH).needingARestart())
        .isNotEqualTo(before.needingARestart());
    assertThat(settings.hasChanged()).isFalse();
  }
}
