package dev.tasuki.e2e.containers;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The application of {@link RealShopIT}. Its one class file runs in a container, with PostgreSQL's
 * own driver. With arguments, it runs them as statements and ends.
 */
final class ShopApi {
  private static final Logger LOG = Logger.getLogger("shop");
  private static final String UNIQUE_VIOLATION = "23505";

  private ShopApi() {}

  static void main(String[] statements) throws IOException, SQLException {
    for (String statement : statements) {
      execute(statement);
    }
    if (statements.length == 0) {
      HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
      server.createContext(
          "/orders", request -> answer(request, "insert into orders (total) values (100)"));
      server.createContext(
          "/customers", request -> answer(request, "insert into customers values ('hanako')"));
      server.start();
    }
  }

  private static void answer(HttpExchange request, String statement) throws IOException {
    int status = 201;
    try {
      execute(statement);
    } catch (SQLException e) {
      // Like many applications, it logs a customer's mistake as loudly as its own.
      LOG.log(Level.SEVERE, "the request has failed", e);
      status = UNIQUE_VIOLATION.equals(e.getSQLState()) ? 409 : 500;
    }
    request.sendResponseHeaders(status, -1);
    request.close();
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(System.getenv("DATABASE_URL"));
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
