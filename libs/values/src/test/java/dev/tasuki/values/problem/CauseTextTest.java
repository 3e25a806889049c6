package dev.tasuki.values.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpConnectTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CauseTextTest {
  @TempDir Path folder;

  @Test
  void aFullDiskIsNamedAsTheOperatingSystemNamesIt() {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.isWritable(full));
    Throwable thrown =
        catchThrowable(() -> Files.write(full, new byte[1], StandardOpenOption.WRITE));
    assertThat(CauseText.ofFile(new UncheckedIOException((IOException) thrown)).english())
        .isEqualTo(thrown.getMessage())
        .doesNotContain("Exception");
  }

  @Test
  void aMissingFolderAndAFileInItsPlaceAreToldApartWithoutTheirPaths() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    assertThat(
            CauseText.ofFile(catchThrowable(() -> Files.readString(folder.resolve("no/file"))))
                .english())
        .isEqualTo("no such file or folder");
    assertThat(CauseText.ofFile(catchThrowable(() -> Files.createDirectories(file))).english())
        .isEqualTo("a file is in the way");
  }

  @Test
  void aRefusedConnectionIsNamedThroughWhatWrapsIt() throws IOException {
    ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    closed.close();
    Throwable refused =
        catchThrowable(() -> new Socket(closed.getInetAddress(), closed.getLocalPort()).close());
    assertThat(CauseText.of(new IllegalStateException("https://host/s3cr3t", refused)).english())
        .isEqualTo("no connection could be made");
  }

  @Test
  void whatAParserOrAClientQuotesIsNotRepeated() {
    Throwable unparsed = catchThrowable(() -> Json.mapper().readTree("{\"token\": s3cr3t}"));
    assertThat(unparsed).hasMessageContaining("s3cr3t");
    assertThat(CauseText.ofFile(unparsed).english()).doesNotContain("s3cr3t");
    assertThat(CauseText.of(new IOException("500 for https://host/s3cr3t")).english())
        .doesNotContain("s3cr3t");
  }

  @Test
  void aConnectionThatTheJdkGaveUpOnIsATimeoutAndARefusedOneIsNot() {
    IOException late = new HttpConnectTimeoutException("HTTP connect timed out");
    late.initCause(new ConnectException("HTTP connect timed out"));
    assertThat(CauseText.of(new IllegalStateException(late)).english())
        .isEqualTo("no answer in time");
    assertThat(CauseText.isTimeout(new ConnectException("Connection timed out"))).isTrue();
    assertThat(CauseText.isTimeout(new ConnectException("Connection refused"))).isFalse();
  }
}
