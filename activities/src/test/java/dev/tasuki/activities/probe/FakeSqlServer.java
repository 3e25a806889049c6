package dev.tasuki.activities.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/**
 * As much of SQL Server's protocol (MS-TDS 7.4) as its driver needs, without TLS. It checks the
 * login and records statements. Each select answers 30 rows, and it understands no SQL.
 */
final class FakeSqlServer implements AutoCloseable {
  private static final int BATCH = 0x01;
  private static final int PROCEDURE = 0x03;
  private static final int LOGIN = 0x10;
  private static final int BEFORE_LOGIN = 0x12;
  private static final String COLLATION = "0904d00034";
  private static final String DONE = "fd00000000" + "00".repeat(8);

  /** Of each login its user and database, then its statements. */
  final List<String> received = new CopyOnWriteArrayList<>();

  private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final String password;

  FakeSqlServer(String password) throws IOException {
    this.password = password;
    Thread.startVirtualThread(new FutureTask<>(this::accept));
  }

  int port() {
    return server.getLocalPort();
  }

  private Void accept() throws IOException {
    while (true) {
      Socket socket = server.accept();
      Thread.startVirtualThread(new FutureTask<>(() -> serve(socket)));
    }
  }

  /** Ends when the client leaves. */
  private Void serve(Socket socket) throws IOException {
    try (socket) {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (true) {
        int type = in.readUnsignedByte();
        in.skipNBytes(1);
        int length = in.readUnsignedShort();
        in.skipNBytes(4);
        ByteBuffer message =
            ByteBuffer.wrap(in.readNBytes(length - 8)).order(ByteOrder.LITTLE_ENDIAN);
        String answer = answer(type, message);
        socket
            .getOutputStream()
            .write(
                HexFormat.of()
                    .parseHex("0401%04x00000100%s".formatted(8 + answer.length() / 2, answer)));
      }
    }
  }

  /** In hexadecimal digits. */
  private String answer(int type, ByteBuffer message) {
    return switch (type) {
      // Version 16, and "encryption is not supported".
      case BEFORE_LOGIN -> "00000b0006" + "0100110001" + "ff" + "100003e80000" + "02";
      case LOGIN -> login(message);
      case BATCH -> batch(message);
      case PROCEDURE -> procedure(message);
      default -> throw new IllegalArgumentException("a message of type " + type);
    };
  }

  private String login(ByteBuffer message) {
    received.add(
        new String(field(message, 40), UTF_16LE) + "@" + new String(field(message, 68), UTF_16LE));
    ByteArrayOutputStream given = new ByteArrayOutputStream();
    for (byte scrambled : field(message, 44)) {
      int swapped = (scrambled ^ 0xa5) & 0xff;
      given.write(swapped << 4 | swapped >> 4);
    }
    if (!given.toString(UTF_16LE).equals(password)) {
      String why = "Login failed for user.";
      return token("aa", "18480000010e" + two(why.length()) + text(why) + "000001000000")
          + "fd02000000"
          + "00".repeat(8);
    }
    return token("e3", "0705" + COLLATION + "00")
        + token("ad", "0174000004" + "03" + text("SQL") + "100003e8")
        + DONE;
  }

  private String batch(ByteBuffer message) {
    int headers = message.getInt(0);
    String sql = UTF_16LE.decode(message.position(headers)).toString().strip();
    received.add(sql);
    return sql.startsWith("(select") ? rows() + done("fd", 30) : DONE;
  }

  /** A prepared statement, of which only the verb is looked for. */
  private String procedure(ByteBuffer message) {
    boolean inserts =
        ISO_8859_1.decode(message).toString().replace("\0", "").contains("insert into ");
    received.add(inserts ? "insert" : "select");
    String result = inserts ? "ff1100c300" + "01" + "00".repeat(7) : rows() + done("ff", 30);
    return result + "7900000000" + "fe0000e000" + "00".repeat(8);
  }

  /** One column of type nvarchar, named {@code a}. */
  private static String rows() {
    return "810100000000000100e7c800"
        + COLLATION
        + "01"
        + text("a")
        + ("d1" + two(4) + text("障害")).repeat(30);
  }

  private static String done(String token, int rows) {
    return token + (token.equals("ff") ? "11" : "10") + "00c100" + two(rows) + "00".repeat(6);
  }

  private static byte[] field(ByteBuffer message, int at) {
    byte[] bytes = new byte[2 * message.getShort(at + 2)];
    message.get(message.getShort(at), bytes);
    return bytes;
  }

  private static String token(String type, String content) {
    return type + two(content.length() / 2) + content;
  }

  private static String two(int number) {
    return "%02x%02x".formatted(number & 0xff, number >> 8);
  }

  private static String text(String text) {
    return HexFormat.of().formatHex(text.getBytes(UTF_16LE));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
