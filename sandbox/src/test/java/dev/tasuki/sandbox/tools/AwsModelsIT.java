package dev.tasuki.sandbox.tools;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.message.Text;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.util.VersionInfo;

@Tag(LongSuite.AWS)
class AwsModelsIT {
  @Test
  void theCommittedModelsAreWhatBotocoreAndTheSdkGive() throws URISyntaxException {
    Path python = NeededTool.fetch("botocore", ToolsCache::fetch).get().python();
    Path sdkCore =
        Path.of(VersionInfo.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> command =
        new ArrayList<>(
            List.of(
                python.toString(),
                "-B",
                "../tools/aws-models/generate.py",
                "--sdk=" + sdkCore.resolve("../../..").normalize(),
                "--sdk-version=" + VersionInfo.SDK_VERSION,
                "--cache=" + python.resolve("../../..").normalize()));
    if (Boolean.getBoolean("tasuki.write-models")) {
      command.add("--write");
    } else if (!LongSuite.isRunning()) {
      command.addAll(List.of("--only", "autoscaling", "cloudwatch", "eks", "iam", "rds", "s3"));
    }

    assertThatCode(() ->
            Command.run(command, Map.of(), Text.literal("confirm the models of AWS"), _ -> {}))
        .as(
            "mvn -pl sandbox -am test -Dtest=AwsModelsIT -Dsurefire.failIfNoSpecifiedTests=false"
                + " -Dtasuki.write-models=true writes them anew")
        .doesNotThrowAnyException();
  }
}
