package dev.tasuki.starter.console.form;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.starter.text.BodyLimit;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.multipart.DefaultHttpDataFactory;
import io.netty.handler.codec.http.multipart.FileUpload;
import io.netty.handler.codec.http.multipart.HttpData;
import io.netty.handler.codec.http.multipart.HttpPostMultipartRequestDecoder;
import io.netty.handler.codec.http.multipart.InterfaceHttpData;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The body of a form's request, which is {@code multipart/form-data} if the form takes files. */
public record PostedForm(FormValues values, List<ChosenFile> files) {

  /** A file that the user has chosen in a field. Its name is outside text. */
  @SuppressWarnings("ArrayRecordComponent") // Passed on once, and never compared.
  public record ChosenFile(String field, String name, byte[] content) {}

  /**
   * Reads it in memory.
   *
   * @throws RunbookException {@code USAGE_WRONG}, {@code BODY_TOO_LARGE}
   */
  public static PostedForm of(HttpRequest<?> request, byte[] body) {
    String type = request.getHeaders().findFirst("Content-Type").orElse("");
    if (!type.toLowerCase(Locale.ROOT).startsWith("multipart/form-data")) {
      return new PostedForm(FormValues.parse(new String(BodyLimit.check(body), UTF_8)), List.of());
    }
    FullHttpRequest whole =
        new DefaultFullHttpRequest(
            HttpVersion.HTTP_1_1, HttpMethod.POST, "/", Unpooled.wrappedBuffer(body));
    whole.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
    try {
      return read(
          new HttpPostMultipartRequestDecoder(new DefaultHttpDataFactory(false), whole, UTF_8));
    } catch (DecoderException e) {
      throw new RunbookException(RunbookError.USAGE_WRONG, Text.of("attachment.cut-off"), e);
    } finally {
      whole.release();
    }
  }

  private static PostedForm read(HttpPostMultipartRequestDecoder decoder) {
    try {
      SortedMap<String, String> values = new TreeMap<>();
      List<ChosenFile> files = new ArrayList<>();
      int typedBytes = 0;
      for (InterfaceHttpData part : decoder.getBodyHttpDatas()) {
        byte[] content = ByteBufUtil.getBytes(((HttpData) part).content());
        if (!(part instanceof FileUpload file)) {
          typedBytes += content.length;
          BodyLimit.checkSize(typedBytes);
          values.putIfAbsent(part.getName(), new String(content, UTF_8).replace("\r\n", "\n"));
        } else if (!file.getFilename().isEmpty()) {
          // A browser escapes quotes and line ends in this way.
          String name = file.getFilename().replaceAll("%(22|0A|0D)", " ");
          files.add(new ChosenFile(part.getName(), name, content));
        }
      }
      return new PostedForm(new FormValues(values), files);
    } finally {
      decoder.destroy();
    }
  }
}
