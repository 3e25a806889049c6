package dev.tasuki.e2e;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

@OnlyInKillMatrix
final class MysqlSessionsIT extends DatabaseSessionCases {
  @AutoClose private static LocalMariadb server;

  MysqlSessionsIT() {
    super("mysql", "mariadb", server.port, "shop");
  }

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    server =
        new LocalMariadb(
            folder,
            """
        create database shop;
        create table shop.stock (id int primary key, note text);
        insert into shop.stock values (1, ''), (2, '');
        set global max_connections = 30;
        """);
  }
}
