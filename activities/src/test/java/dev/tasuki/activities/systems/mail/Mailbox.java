package dev.tasuki.activities.systems.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.Session;

/**
 * A real SMTP server that keeps what it takes. It refuses {@code gone@} for good and {@code full@}
 * for now.
 */
public final class Mailbox implements AutoCloseable {
  public record Delivery(List<String> to, String data) {}

  public final List<Delivery> taken = new CopyOnWriteArrayList<>();
  public volatile boolean losesAnswer;
  private final SMTPServer server;

  public Mailbox(UnaryOperator<SMTPServer.Builder> settings) {
    server =
        settings
            .apply(
                SMTPServer.port(0)
                    .hostName("mail.test")
                    .bindAddress(InetAddress.getLoopbackAddress())
                    .insertReceivedHeaders(false)
                    .messageHandlerFactory(this::handler))
            .build();
    server.start();
  }

  private MessageHandler handler(MessageContext context) {
    List<String> to = new ArrayList<>();
    return new MessageHandler() {
      @Override
      public void from(String from) {}

      @Override
      public void recipient(String recipient) throws RejectException {
        if (recipient.matches("(gone|full)@.*")) {
          throw new RejectException(
              recipient.startsWith("gone") ? 550 : 452, recipient + " takes no mail");
        }
        to.add(recipient);
      }

      @Override
      public String data(InputStream data) throws IOException {
        taken.add(new Delivery(to, new String(data.readAllBytes(), UTF_8)));
        if (losesAnswer) {
          ((Session) context).closeSocket();
        }
        return "queued";
      }

      @Override
      public void done() {}
    };
  }

  public int port() {
    return server.getPortAllocated();
  }

  @Override
  public void close() {
    server.stop();
  }
}
