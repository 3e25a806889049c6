# The codes are the server and client error numbers of MySQL 9.6 and MariaDB. A number that has several
# meanings, as 1290 and most of the 4000s have, or that other software often logs, is under `says` by its
# words. Left out are numbers that are obsolete, internal, notes or warnings, since they are not why a
# statement fails; those of administration typed by hand (replication set-up, grants, plugins, tablespaces,
# key rotation), since whoever types it sees the answer; and those of Windows transports, NDB, HeatWave, bulk
# loading and MyRocks table options, since the usual server images do not use them.
software: MySQL
ports: [3306]
code-forms: ["error {} (*):", "SQL Error: {}, SQLState", "OperationalError: ({},", "OperationalError) ({},", "SQLSTATE[*] [{}]", "SQLSTATE[HY000]: General error: {}", "Syntax error or access violation: {}", "Integrity constraint violation: {}"]
rows:
  - codes: ["1040", "1203"]
    says:
      - 1040*Too many connections
      - "Error: Too many connections"
      - "java.sql.*: Too many connections"
      - "MySqlException*: Too many connections"
      - "message from server: \"Too many connections\""
      - ER_CON_COUNT_ERROR
      - "[Warning]*Too many connections"
      - "Aborted connection * to db: * (Too many connections)"
      - already has more than 'max_user_connections'
      - has exceeded the 'max_user_connections' resource
      - 1040*接続が多すぎます
      - "'max_user_connections' 以上のアクティブな接続"
    fault: connections
    en: MySQL has reached the connection limit of the server or the account, so new clients are refused.
    ja: MySQL がサーバーまたはアカウントの接続数上限に達し、新しい接続を拒否しています。
    next: mysql -e 'show full processlist'
  - codes: ["1226"]
    says:
      - has exceeded the 'max_questions' resource
      - has exceeded the 'max_updates' resource
      - has exceeded the 'max_*_per_hour' resource
      - はリソースの上限 '*' に達しました
    fault: server
    en: The MySQL account has used up one of its resource quotas.
    ja: MySQL のアカウントがリソースの上限に達しました。
    next: mysql -e 'show create user USER'
  - codes: ["1045", "1698", "1873", "6127"]
    says:
      - "Access denied for user * (using password:"
      - Access denied for user '
      - ER_ACCESS_DENIED_ERROR
      - ユーザー '*'@'*' を拒否します
    fault: credentials
    en: MySQL rejected the login because the password is wrong or the account does not exist for this host.
    ja: パスワードが誤っているか、この接続元のアカウントが存在しないため、MySQL がログインを拒否しました。
    next: mysql -e 'select user, host, plugin from mysql.user'
  - codes: ["1820", "1862", "3118", "3955", "4151", "4150"]
    says:
      - You must SET PASSWORD before
      - You must reset your password using ALTER USER
      - To log in you must change it using a client that supports expired passwords
      - Access denied for user '*'. Account is locked
      - Access denied for user '*'. Account is blocked
      - Access denied, this account is locked
    fault: credentials
    en: The MySQL account is locked or its password has expired.
    ja: MySQL のアカウントがロックされているか、パスワードの有効期限が切れています。
    next: mysql -e 'show create user USER'
  - codes: ["1130"]
    says:
      - is not allowed to connect to this MySQL server
      - is not allowed to connect to this MariaDB server
      - からのこの * server への接続は許可されていません
    fault: credentials
    en: No MySQL account allows logins from the client's address.
    ja: クライアントのアドレスからのログインを許可する MySQL アカウントがありません。
    next: mysql -e 'select user, host, plugin from mysql.user'
  - codes: ["1129"]
    says:
      - is blocked because of many connection errors
      - 接続エラーが多いため、ホスト
    fault: server
    en: MySQL has blocked the client's address after too many interrupted connections.
    ja: 接続エラーが続いたため、MySQL がクライアントのアドレスをブロックしています。
    next: mysql -e 'select * from performance_schema.host_cache'
  - codes: ["1251", "1524", "2059", "2061", "2049", "1275"]
    says:
      - Client does not support authentication protocol requested by server
      - Authentication plugin '*' cannot be loaded
      - Public Key Retrieval is not allowed
      - Plugin 'mysql_native_password' is not loaded
      - package is required for sha256_password or caching_sha2_password
      - server requested authentication method unknown to the client
      - 4055*Authentication plugin requires registration
    fault: configuration
    en: The driver and the MySQL account do not agree on an authentication plugin.
    ja: ドライバーと MySQL アカウントで認証プラグインが一致していません。
    next: mysql -e 'select user, host, plugin from mysql.user'
  - codes: ["3159"]
    says:
      - Connections using insecure transport are prohibited
    fault: configuration
    en: MySQL requires TLS, but the client connects without it.
    ja: MySQL は TLS を必須としていますが、クライアントが TLS なしで接続しています。
    next: mysql -e 'select @@require_secure_transport'
  - codes: ["2066", "2009", "2028", "2047", "2060", "2062", "2063", "2064", "2065", "2067", "2072", "3130", "3640", "3922", "3923"]
    says:
      - Connection failed due to wrongly configured compression algorithm
    fault: configuration
    en: A connection option of the MySQL client, such as its protocol or compression, is invalid or not supported.
    ja: プロトコルや圧縮方式など、MySQL クライアントの接続オプションが不正か、サポートされていません。
    next: my_print_defaults client
  - codes: ["2026", "2075"]
    says:
      - ERROR 2026*SSL connection error
      - ERROR 2026*TLS/SSL error
    fault: certificate
    en: The TLS handshake between the client and MySQL failed.
    ja: クライアントと MySQL の TLS ハンドシェイクに失敗しました。
    next: mysql -e "show variables like 'ssl%'"
  - codes: [
      "1044", "1142", "1143", "1227", "1370", "1410", "1419", "1449", "1095", "1211", "1345", "1446", "1448", "1979",
      "3202", "3530", "3552", "3553", "3554", "3566", "3620", "3630", "3826", "3827", "3828", "3829", "3830", "3879",
      "6038", "6126", "6427", "6436", "6444"]
    says:
      - Access denied for user '*' to database
      - command denied to user
      - you need (at least one of) the * privilege(s)
      - The user specified as a definer
      - You do not have the SUPER privilege
      - ユーザー '*' データベースへのアクセスを拒否します
      - コマンド * ユーザー '*に対して許可されていません
      - Access denied for user '*', missing proxy privilege
    fault: caller
    en: The MySQL account lacks a privilege that the statement needs, or a view's or routine's definer is gone.
    ja: MySQL のアカウントに必要な権限がないか、ビューやルーチンの定義者が存在しません。
    next: mysql -e 'show grants'
  - codes: ["1396", "1133", "1141", "1147", "1819", "1973", "1974", "1975", "1976", "3162", "3163", "3523", "3638"]
    says:
      - Operation CREATE USER failed for '
      - Operation ALTER USER failed for '
      - 1403*There is no such grant defined for user '*' on host
      - 4165*The new password must have at least '*' characters that are
    fault: caller
    en: A statement that sets up a MySQL account was refused because the account or grant exists already, is missing, or breaks the password policy.
    ja: アカウントや権限が既に存在する、存在しない、またはパスワードポリシーに違反しているため、MySQL のアカウント設定が拒否されました。
    next: mysql -e 'select user, host, plugin from mysql.user'
  - codes: ["3164", "6544"]
    says:
      - Aborted by Audit API (
      - Statement was aborted by an audit log filter
    fault: caller
    en: An audit rule on the MySQL server refused the statement or the connection.
    ja: MySQL サーバーの監査ルールにより、SQL または接続が拒否されました。
    next: mysql -e "show variables like 'audit%'"
  - codes: ["1049", "1046", "1102", "3503"]
    says:
      - Unknown database '
      - No database selected
      - ER_BAD_DB_ERROR
      - は不明なデータベースです
      - 1008*Can't drop database '*'; database doesn't exist
    fault: configuration
    en: The client names no database, or one that does not exist on this server.
    ja: クライアントがデータベースを指定していないか、存在しないデータベースを指定しています。
    next: mysql -e 'show databases'
  - codes: ["read-only", "1792", "1836", "1874", "1881", "3989"]
    says:
      - server is running with the --read-only option
      - server is running with the --super-read-only option
      - server is running with the --read-only=
      - Cannot execute statement in a READ ONLY transaction
      - 1836*Running in read-only mode
      - "java.sql.*: Running in read-only mode"
      - サーバーが --*read-only オプションで実行されている
    fault: server
    en: MySQL is read-only, as a replica or an Aurora reader is after a failover, so it refuses writes.
    ja: MySQL が読み取り専用のため、書き込みを拒否しています。フェイルオーバー後のレプリカや Aurora のリーダーなどが該当します。
    next: mysql -e 'select @@hostname, @@read_only, @@innodb_read_only'
  - codes: ["1146", "1051", "1109", "1356", "1932", "1029", "1168", "1177", "1472", "1824"]
    says:
      - Table '*' doesn't exist
      - Unknown table '
      - ER_NO_SUCH_TABLE
      - references invalid table(s) or column(s)
      - 表 '*' は存在しません
      - 4089*'*.*' is not a SEQUENCE
      - 4090*'*' is not a SEQUENCE
      - "4091 (42S02): Unknown SEQUENCE"
      - "4092 (42S02): Unknown VIEW"
    fault: caller
    en: A query uses a table that does not exist; a migration may be missing.
    ja: クエリが存在しないテーブルを参照しています。マイグレーションの未適用が考えられます。
    next: mysql -e 'show tables'
  - codes: ["1054", "1136", "1364", "1072", "1176", "1091", "1058", "1082", "1191", "1423", "1611", "1735", "1747", "1764", "1886", "3821", "3940", "6485", "6489"]
    says:
      - Unknown column '*' in
      - ER_BAD_FIELD_ERROR
      - Column count doesn't match value count
      - Field '*' doesn't have a default value
      - Key '*' doesn't exist in table
      - check that column/key exists
      - 列 '*' は '*' にはありません
      - 4124*Table * is not system-versioned
      - 4156*Period * is not found in table
    fault: caller
    en: The columns or indexes in a statement do not match the table, so the code and the schema are at different versions.
    ja: SQL の列やインデックスがテーブルと一致しません。コードとスキーマのバージョンがずれています。
    next: mysql -e 'show create table TABLE'
  - codes: ["1305", "1318", "1630", "1106", "1107", "1108", "1123", "1128", "1360", "1414", "1539", "1582", "1583", "1584", "4187"]
    says:
      - 1305*FUNCTION * does not exist
      - 1305*PROCEDURE * does not exist
      - ER_SP_DOES_NOT_EXIST
      - Incorrect number of arguments for PROCEDURE
      - 4080*Incorrect parameter count to cursor
    fault: caller
    en: A statement calls a routine or savepoint that does not exist, or passes the wrong arguments.
    ja: 存在しないルーチンやセーブポイントを参照しているか、引数が誤っています。
    next: mysql -e 'select routine_schema, routine_name from information_schema.routines'
  - codes: [
      "1312", "1314", "1321", "1325", "1326", "1328", "1336", "1339", "1415", "1424", "1444", "1445", "1456", "1457",
      "1560", "1606", "1645", "1648", "1686", "1695", "1710", "1711", "1758", "1765", "1838", "1930", "1954", "3004",
      "3512", "6113", "6117", "6118", "6120", "6411"]
    says:
      - can't return a result set in the given context
      - Explicit or implicit commit is not allowed in stored function or trigger
      - as set by the max_sp_recursion_depth variable
      - Too many open cursors; max * cursors allowed
      - 1422*Explicit or implicit commit is not allowed in stored function
      - 4095*Subroutine '*' is declared in the package specification but
      - 4096*Subroutine '*' has a forward declaration but is not defined
      - 4105*Aggregate specific instruction (FETCH GROUP NEXT ROW) used
      - 4106*Aggregate specific instruction(FETCH GROUP NEXT ROW) missing
      - 4167*Running recursive calls to SQL execution service
    fault: caller
    en: A stored routine or trigger is broken, or does something that is not allowed where it is called.
    ja: ストアドルーチンやトリガーに不具合があるか、呼び出し元では許可されない処理を実行しています。
    next: mysql -e 'show create procedure PROCEDURE'
  - codes: [
      "1064", "1149", "1052", "1055", "1056", "1060", "1066", "1093", "1111", "1140", "1175", "1210", "1222", "1235",
      "1241", "1242", "1248", "1390", "1442", "3065", "1031", "1057", "1059", "1065", "1083", "1084", "1096", "1103",
      "1110", "1116", "1120", "1137", "1165", "1166", "1178", "1204", "1221", "1224", "1225", "1234", "1245", "1247",
      "1250", "1272", "1295", "1302", "1303", "1308", "1309", "1310", "1313", "1319", "1320", "1322", "1323", "1324",
      "1327", "1330", "1331", "1332", "1333", "1335", "1337", "1338", "1347", "1353", "1357", "1358", "1362", "1363",
      "1382", "1384", "1385", "1386", "1409", "1413", "1428", "1453", "1458", "1460", "1462", "1463", "1473", "1556",
      "1578", "1616", "1641", "1646", "1691", "1706", "1746", "1769", "1791", "1800", "1801", "1965", "1970", "1971",
      "3018", "3028", "3029", "3061", "3064", "3066", "3087", "3088", "3143", "3148", "3149", "3153", "3154", "3165",
      "3550", "3558", "3559", "3560", "3561", "3562", "3563", "3564", "3568", "3569", "3573", "3574", "3575", "3576",
      "3577", "3579", "3580", "3581", "3582", "3583", "3584", "3585", "3586", "3587", "3588", "3589", "3590", "3591",
      "3592", "3593", "3594", "3595", "3596", "3601", "3602", "3667", "3668", "3670", "3773", "3912", "3942", "3943",
      "3953", "3954", "3973", "3994", "3998", "3999", "4018", "4104", "4107", "4161", "4172", "4177", "4180", "4194",
      "4195", "4201", "4206", "6033", "6034", "6036", "6037", "6107", "6108", "6135", "6413", "6417", "6429", "6430",
      "6432", "6482", "6484", "6500", "6502", "6504"]
    says:
      - You have an error in your SQL syntax
      - ER_PARSE_ERROR
      - incompatible with sql_mode=only_full_group_by
      - Column '*' in * is ambiguous
      - Subquery returns more than 1 row
      - This version of * doesn't yet support
      - Prepared statement contains too many placeholders
      - SQL構文エラーです
      - Invalid usage of (+) operator
      - Optimizer hints are not supported inside view definitions
      - Cannot cast '*' as '*' in assignment of
      - "1407 (42000): Bad SQLSTATE"
      - 1555*You can't write-lock a log table
      - 4008*The variable "*" has a non-integer based type
      - 4048*Invalid target for assignment in INSERT or UPDATE statement
      - 4075*MATCH does not support ROLLUP columns
      - 4086*Too many windows in SELECT
      - 4114*Recursive table reference in EXCEPT or INTERSECT operand
      - 4002*WITH column list and SELECT field list have different column
      - 4003*Too many WITH elements in WITH clause
      - 4004*Duplicate query name * in WITH clause
      - 4005*No anchors for recursive WITH element
      - 4006*Unacceptable mutual recursion with anchored table
      - 4007*Reference to recursive WITH table '*' in materialized derived
      - 4008*Restrictions imposed on recursive definitions are violated
      - 4009*Window specification with name '*' is not defined
      - 4010*Multiple window specifications with the same name
      - 4011*Window specification referencing another one '*' cannot contain
      - 4012*Referenced window specification '*' already contains order list
      - 4013*Referenced window specification '*' cannot contain window frame
      - 4014*Unacceptable combination of window frame bound specifications
      - 4015*Window function is allowed only in SELECT list and ORDER BY
      - 4016*Window function is not allowed in window specification
      - 4017*Window frame is not allowed
      - 4019*RANGE-type frame requires ORDER BY clause with single sort key
      - 4020*Integer is required for ROWS-type frame
      - 4021*Numeric datatype is required for RANGE-type frame
      - 4022*Frame exclusion is not supported yet
      - 4023*This window function may not have a window frame
      - 4032*Default/ignore value is not supported for such parameter usage
      - 4041*Unexpected end of JSON path in argument * to function
      - 4042*Syntax error in JSON path in argument * to function
      - 4043*Limit of * on JSON path depth is reached in argument
      - 4044*Wildcards or range in JSON path not allowed in argument
      - 4045*JSON path should end with an array identifier in argument
      - 4046*Argument 2 to function '*' must be "one" or "all"
      - 4051*Path expression '$' is not allowed in argument * to function
      - 4074*Window functions can not be used as arguments to group
      - 4078*Illegal parameter data types * and * for operation
      - 4079*Illegal parameter data type * for operation
      - 4081*Unknown structured system variable or ROW routine variable
      - 4082*Row variable '*' does not have a field
      - 4083*END identifier '*' does not match
      - 4099*The used table value constructor has a different number
      - 4100*Field reference '*' can't be used in table value constructor
      - 4101*Numeric datatype is required for * function
      - 4102*Argument to the * function is not a constant for a partition
      - 4121*SYSTEM_TIME range selector is not allowed
      - 4122*Conflicting FOR SYSTEM_TIME clauses in WITH RECURSIVE
      - 4140*The column *.* cannot be changed more than once in a single
      - 4141*Row with no elements is not allowed in table value constructor
      - 4142*SYSTEM_TIME partitions in table * does not support historical
      - "4162 (HY000): Operator does not exist"
      - 4057*MyRocks supports only READ COMMITTED and REPEATABLE READ
      - 4058*When unique checking is disabled in MyRocks, INSERT,UPDATE,LOAD
      - 4062*Only REPEATABLE READ isolation level is supported for START
    fault: caller
    en: The application sends SQL that this MySQL version or SQL mode does not accept.
    ja: アプリケーションが、この MySQL のバージョンや SQL モードでは実行できない SQL を送信しています。
    next: mysql -e 'select @@version, @@sql_mode'
  - codes: ["1288", "1348", "1393", "1394", "1395", "1443", "1471", "1906", "3059", "3105", "4093", "6490", "6492", "6493", "6496", "6497", "6498", "6508"]
    says:
      - The target table * is not insertable-into
      - The value specified for generated column '*' in table '*' is not allowed
      - 4157*Column * used in period * specified in update SET list
    fault: caller
    en: The application writes through a view or to a column that does not allow this change.
    ja: アプリケーションが、この変更を許可していないビューや列に書き込もうとしています。
    next: mysql -e 'show create table TABLE'
  - codes: ["1399", "1179", "1192", "1207", "1397", "1398", "1440", "1568", "1679", "1685", "1694", "1766", "1778", "1790", "1837", "1929", "1953", "3138", "3977"]
    says:
      - "XAER_RMFAIL: The command cannot be executed when global transaction"
      - "XAER_NOTA: Unknown XID"
      - Transaction characteristics can't be changed while a transaction is in progress
      - "1400*XAER_OUTSIDE: Some work is done outside global transaction"
      - 4090*Can't execute the given command when @@SESSION.GTID_NEXT
      - "4091*XA: Temporary tables cannot be accessed inside XA transactions"
      - 4059*Can't execute updates when you started a transaction with START
      - 4060*This transaction was rolled back and cannot be committed
      - 4061*MyRocks currently does not support ROLLBACK TO SAVEPOINT if
      - 4145*Can't execute the command as you have a BACKUP STAGE active
    fault: caller
    en: The application sends a statement that is not allowed in the current state of its transaction or XA transaction.
    ja: アプリケーションが、トランザクションや XA トランザクションの現在の状態では実行できない SQL を送信しています。
    next: mysql -e 'select * from information_schema.innodb_trx order by trx_started'
  - codes: ["1196", "1751", "1752", "4173"]
    says:
      - Some non-transactional changed tables couldn't be rolled back
    fault: caller
    en: A rollback left some changes in place because they were made to non-transactional or temporary tables.
    ja: トランザクション非対応のテーブルや一時テーブルへの変更が、ロールバックされずに残りました。
    next: mysql -e 'show table status'
  - codes: [
      "1050", "1005", "1007", "1025", "1061", "1067", "1068", "1071", "1118", "1170", "1215", "1822", "1826", "1845",
      "1846", "3730", "3780", "1063", "1069", "1070", "1073", "1074", "1075", "1089", "1090", "1097", "1101", "1113",
      "1117", "1121", "1125", "1138", "1163", "1164", "1167", "1171", "1173", "1214", "1239", "1240", "1252", "1280",
      "1283", "1291", "1293", "1294", "1304", "1349", "1350", "1351", "1352", "1359", "1361", "1368", "1391", "1425",
      "1426", "1432", "1433", "1435", "1437", "1439", "1464", "1465", "1470", "1478", "1537", "1542", "1543", "1628",
      "1629", "1687", "1688", "1709", "1795", "1796", "1797", "1798", "1813", "1818", "1821", "1823", "1825", "1860",
      "1865", "1901", "1903", "1904", "1905", "1907", "1910", "1911", "1912", "1967", "1978", "3011", "3013", "3060",
      "3102", "3103", "3104", "3106", "3107", "3109", "3152", "3174", "3175", "3178", "3192", "3500", "3504", "3505",
      "3511", "3522", "3728", "3729", "3733", "3734", "3753", "3754", "3756", "3757", "3758", "3759", "3760", "3761",
      "3762", "3763", "3764", "3765", "3767", "3768", "3769", "3770", "3771", "3772", "3774", "3800", "3812", "3813",
      "3814", "3815", "3816", "3817", "3818", "3820", "3822", "3823", "3825", "3886", "3913", "3939", "3941", "3978",
      "3979", "3980", "3981", "4169", "4170", "4171", "4174", "4196", "4197", "4198", "6125", "6134", "6446", "6447",
      "6448", "6449", "6450", "6451", "6452", "6453", "6454", "6455", "6456", "6457", "6458", "6459", "6461", "6462",
      "6463", "6464", "6465", "6466", "6467", "6468", "6469", "6470", "6471", "6472", "6473", "6474", "6475", "6476",
      "6477", "6478", "6479", "6480", "6481", "6483"]
    says:
      - Table '*' already exists
      - Duplicate column name '
      - Duplicate key name '
      - Specified key was too long
      - Row size too large
      - Cannot add foreign key constraint
      - Foreign key constraint is incorrectly formed
      - ALGORITHM=* is not supported
      - 1427*For float(M,D), double(M,D) or decimal(M,D), M must be >= D
      - 4028*A table must have at least one visible column
      - 4088*Comment for * '*' contains an invalid * character string
      - 4089*Definition of * '*.*' contains an invalid * character string
      - 4092*Maximum row versions reached for table
      - 4100*Trigger '*'.'*' already exists on a different table
      - 4108*Failed to generate invisible primary key
      - 4109*Failed to generate invisible primary key
      - 4110*Altering generated invisible primary key column 'my_row_id'
      - 4157*Column can't be added or dropped with ALGORITHM=INSTANT
      - 4158*Column can't be added to '*' with ALGORITHM=INSTANT anymore
      - 4026*Expression in the * clause is too big
      - 4029*Expression for field * is referring to uninitialized field
      - 4085*Sequence '*.*' has out of range value for options
      - 4086*Sequence '*.*' table structure is invalid
      - 4097*Compressed column '*' can't be used in key specification
      - 4108*Invisible column * must have a default value
      - 4110* must be of type * for system-versioned table
      - 4119*Not allowed for system-versioned
      - 4123*Table * must have at least one versioned column
      - "4125*Wrong parameters for *: missing"
      - 4126*PERIOD FOR SYSTEM_TIME must use columns
      - "4134 (HY000): Duplicate ROW * column"
      - 4135*Table * is already system-versioned
      - 4152*Application-time period table cannot be temporary
      - 4153*Fields of PERIOD FOR * have different types
      - 4154*Cannot specify more than one application-time period
      - "4155 (HY000): Period field * cannot be"
      - 4159*Specified key part was too long; max key part length is * bytes
      - "4098 (HY000): Unknown compression method"
      - 4111*Transaction-precise system versioning for * is not supported
      - 4120*Not allowed for system-versioned
      - 4130*Can not change system versioning field
      - 4131*Can not DROP SYSTEM VERSIONING for table * partitioned BY
      - 4132*System-versioned tables in the * database are not supported
      - 4137*System-versioned tables do not support
      - 4138*Transaction-precise system-versioned tables do not support
      - 4143* index * does not support this operation
      - 4160*Comment for database '*' is too long (max
    fault: caller
    en: A schema change was refused because the object already exists or its definition is invalid.
    ja: オブジェクトが既に存在するか定義が不正なため、スキーマ変更が拒否されました。
    next: mysql -e 'show create table TABLE'
  - codes: ["1553", "1701", "1828", "1829", "1832", "1833", "3108", "3644", "3755", "3766", "3776", "3837", "3855", "3959"]
    says:
      - Cannot drop * needed in a foreign key constraint
      - "Cannot change column '*': used in a foreign key constraint"
      - Cannot truncate a table referenced in a foreign key constraint
      - Cannot * a table referenced in a foreign key constraint
      - "1830*Column '*' cannot be NOT NULL: needed in a foreign key"
      - 4111*Please drop primary key column to be able to drop generated
      - 4158*Can't DROP CONSTRAINT
    fault: caller
    en: A schema change was refused because a foreign key, an index or another definition depends on what it changes.
    ja: 外部キーやインデックスなどの定義が変更対象に依存しているため、スキーマ変更が拒否されました。
    next: mysql -e 'show create table TABLE'
  - codes: ["1267", "1271", "1273", "1115", "1253", "2019", "1270", "1922", "2074", "3144", "3987", "3988", "3995"]
    says:
      - Illegal mix of collations
      - "Unknown collation: '"
      - "Unknown character set: '"
    fault: configuration
    en: The character sets or collations of the client, the server and the tables do not fit together.
    ja: クライアント、サーバー、テーブルの文字セットまたは照合順序が一致していません。
    next: mysql -e "show variables like 'collation%'"
  - codes: ["1193", "1231", "1232", "1238", "1298", "1228", "1229", "1230", "1233", "1621", "1649", "3899", "3976", "3997", "6114"]
    says:
      - Unknown system variable '
      - Variable '*' can't be set to the value of
      - Unknown or incorrect time zone
      - The server time zone value '*' is unrecognized
    fault: configuration
    en: The client sets a variable or time zone that this MySQL server does not know.
    ja: クライアントが、この MySQL では使えない変数やタイムゾーンを設定しています。
    next: mysql -e 'select @@version'
  - codes: [
      "3948", "1085", "1122", "1126", "1127", "1148", "1286", "1289", "1381", "1577", "1651", "1925", "2068", "2069",
      "3003", "3110", "3161", "3167", "3182", "3651", "3657", "3658", "4182", "4185", "6001", "6002", "6503"]
    says:
      - Loading local data is disabled; this must be enabled
      - LOAD DATA LOCAL INFILE file request rejected
      - server is running with the --secure-file-priv option
      - server is running with the --skip-grant-tables option
      - 4047*InnoDB refuses to write tables with ROW_FORMAT=COMPRESSED
      - 4133*Transaction registry is disabled
      - 4166*The used command is not allowed because the MariaDB server
    fault: configuration
    en: The statement needs a feature, storage engine or plugin that is turned off or not installed on the MySQL server or its client.
    ja: SQL の実行に必要な機能、ストレージエンジン、またはプラグインが、MySQL のサーバーかクライアントで無効または未導入です。
    next: mysql -e 'show variables; show plugins'
  - codes: ["3185", "3188", "3784", "3785", "3786", "3790", "3791", "3792", "3794", "3807", "6537"]
    says:
      - Can't find master key from keyring
    fault: configuration
    en: MySQL cannot get or store an encryption key because its keyring is not loaded or lacks a valid key.
    ja: キーリングが読み込まれていないか有効な鍵がないため、MySQL が暗号鍵を取得または保存できません。
    next: mysql -e 'select * from performance_schema.keyring_component_status'
  - codes: ["1062", "1022", "1169", "1586", "1569", "1761", "1762", "1859", "3026"]
    says:
      - Duplicate entry '*' for key
      - ER_DUP_ENTRY
      - は索引 * で重複しています
    fault: input
    en: One write was refused because its key already exists.
    ja: キーが重複しているため、書き込みが 1 件拒否されました。
  - codes: ["1452", "1451", "1216", "1217", "1834"]
    says:
      - a foreign key constraint fails
    fault: input
    en: One write was refused by a foreign key.
    ja: 外部キー制約により、書き込みが 1 件拒否されました。
  - codes: [
      "1406", "1048", "1264", "1265", "1292", "1365", "1366", "1411", "1644", "1690", "3140", "3819", "4025", "1261",
      "1262", "1263", "1299", "1300", "1367", "1369", "1416", "1441", "1525", "1742", "1748", "1869", "1916", "1917",
      "1918", "1977", "3150", "3151", "3155", "3156", "3643", "3669", "3673", "3751", "3752", "3854", "3903", "3904",
      "3905", "3906", "3907", "3908", "3934", "6136", "6137", "6486", "6487", "6488", "6491", "6495", "6499", "6501",
      "6507", "6519", "6527"]
    says:
      - Data too long for column
      - Column '*' cannot be null
      - Out of range value for column
      - Data truncated for column
      - "Incorrect * value: '*' for column"
      - Check constraint '*' is violated
      - CONSTRAINT `*` failed for
      - 列 '*' は null にできません
    fault: input
    en: One value did not fit its column or a constraint.
    ja: 列の型や制約に合わない値が 1 件拒否されました。
  - codes: [
      "3141", "1139", "1256", "1258", "1259", "1575", "1772", "1774", "1882", "1919", "1920", "1921", "1958", "3020",
      "3033", "3034", "3037", "3038", "3039", "3040", "3041", "3042", "3045", "3046", "3047", "3048", "3049", "3050",
      "3051", "3055", "3057", "3069", "3070", "3071", "3072", "3073", "3122", "3131", "3134", "3142", "3145", "3146",
      "3147", "3157", "3158", "3235", "3236", "3238", "3513", "3514", "3516", "3520", "3521", "3548", "3616", "3617",
      "3618", "3666", "3672", "3676", "3677", "3682", "3685", "3686", "3688", "3689", "3690", "3691", "3692", "3693",
      "3694", "3695", "3696", "3697", "3700", "3704", "3705", "3706", "3726", "3727", "3731", "3732", "3741", "3742",
      "3743", "3744", "3852", "3853", "3882", "3887", "3900", "3902", "4038", "4103", "4163", "4176", "4178", "4193",
      "4203", "4204", "6138"]
    says:
      - Invalid JSON text in argument * to function
      - Longitude * is out of range in function
      - Latitude * is out of range in function
      - contains geometries with different SRIDs
      - NULL key used for associative array
      - has not been implemented for geographic spatial reference systems
      - 4007*Decimal number in regular expression is too large
      - "4032 (22S01): Invalid cast from"
      - "4033 (22S04): Invalid cast from"
      - 4034*Arguments to function * contains geometries with different
      - 4024*Argument of NTILE must be greater than 0
      - 4035*Broken JSON string in argument * to function '*' at position
      - 4036*Character disallowed in JSON in argument * to function
      - 4037*Unexpected end of JSON text in argument * to function
      - 4039*Incorrect escaping in JSON text in argument * to function
      - 4040*Limit of * on JSON nested structures depth is reached
      - 4048*Incorrect GeoJSON format specified for st_geomfromgeojson
      - 4049*Incorrect GeoJSON format - too few points for linestring
      - 4050*Incorrect GeoJSON format - polygon not closed
      - 4076*Incorrect GeoJSON format - empty 'coordinates' array
    fault: input
    en: One statement gave a function a value that it cannot process, such as invalid JSON, geometry or a bad regular expression.
    ja: 不正な JSON、ジオメトリ、正規表現など、関数で処理できない値を含む SQL が 1 件ありました。
  - codes: ["1329", "1172", "1643", "3665", "3966", "3967", "4179"]
    says:
      - No data - zero rows fetched, selected, or processed
      - Result consisted of more than one row
    fault: input
    en: One lookup that expects a single row or value found none, or more than one.
    ja: 結果が 1 件であることを前提とした検索で、該当がないか、複数見つかりました。
  - codes: ["1467", "167"]
    says:
      - Failed to read auto-increment value from storage engine
      - Duplicate entry '2147483647' for key
      - Duplicate entry '4294967295' for key
      - (167, "Out of range value for column
    fault: server
    en: An auto-increment column has run out of values, so inserts fail.
    ja: AUTO_INCREMENT 列が上限に達したため、INSERT が失敗しています。
    next: mysql -e 'show create table TABLE'
  - codes: ["sequence-exhausted"]
    says:
      - Sequence '*.*' has run out
    fault: server
    en: A MariaDB sequence has reached its last value, so statements that need the next one fail.
    ja: MariaDB のシーケンスが上限に達したため、次の値を必要とする SQL が失敗しています。
    next: mysql -e 'show create sequence SEQUENCE'
  - codes: ["1526", "4189"]
    says:
      - Table has no partition for value
      - adding INTERVAL partition(s) failed
    fault: server
    en: The table has no partition for new rows; the job that creates partitions may have stopped.
    ja: 新しい行を格納するパーティションがありません。パーティションを作成するジョブの停止が考えられます。
    next: mysql -e 'show create table TABLE'
  - codes: [
      "1493", "1479", "1480", "1481", "1482", "1483", "1484", "1485", "1486", "1487", "1488", "1489", "1491", "1492",
      "1494", "1495", "1496", "1497", "1498", "1499", "1500", "1502", "1503", "1504", "1505", "1506", "1507", "1508",
      "1509", "1510", "1511", "1512", "1513", "1514", "1515", "1516", "1517", "1519", "1520", "1521", "1522", "1523",
      "1562", "1563", "1564", "1566", "1567", "1572", "1591", "1655", "1656", "1657", "1658", "1659", "1660", "1697",
      "1731", "1732", "1733", "1734", "1736", "1737", "1740", "1757", "1793", "3622", "4113", "4184", "6123"]
    says:
      - VALUES LESS THAN value must be strictly increasing for each partition
      - Partition management on a not partitioned table is not possible
      - LIST partition type does not support INTERVAL
      - MAXVALUE is not allowed in range partitioning with interval
      - RANGE COLUMN partition by a DATE with INTERVAL smaller than date
      - 1652*Duplicate partition field name
      - 1653*Inconsistency in usage of column lists for partitioning
      - 1654*Partition column values of incorrect type
      - 4030*Only one DEFAULT partition allowed
      - 4116*Can only drop oldest partitions when rotating by INTERVAL
      - "4127*Wrong parameters for partitioned *: wrong value"
      - "4128*Wrong partitions for *: must have at least one HISTORY"
    fault: caller
    en: A statement that defines or changes partitions does not fit the table or its existing partitions.
    ja: パーティションを定義または変更する SQL が、テーブルや既存のパーティションと整合していません。
    next: mysql -e 'show create table TABLE'
  - codes: ["1205", "3572", "1099", "1100", "1223", "1027", "1150", "1689", "1725", "3133", "3177", "3193"]
    says:
      - Lock wait timeout exceeded
      - ER_LOCK_WAIT_TIMEOUT
      - Waiting for table metadata lock
      - could not be acquired immediately and NOWAIT is set
      - ロック待ちがタイムアウトしました
    fault: server
    en: Statements are blocked by a lock that another transaction holds, such as a migration or a transaction left open.
    ja: マイグレーションや開いたままのトランザクションなどがロックを保持しており、SQL が実行できません。
    next: mysql -e 'select * from information_schema.innodb_trx order by trx_started'
  - codes: ["1213", "1614", "3058", "3132"]
    says:
      - Deadlock found when trying to get lock
      - ER_LOCK_DEADLOCK
      - ロック取得中にデッドロックが検出されました
    fault: server
    en: Transactions waited for each other's locks, and MySQL rolled one of them back.
    ja: トランザクション同士が互いのロックを待ち、MySQL が一方をロールバックしました。
    next: mysql -e 'show engine innodb status\G'
  - codes: ["1402", "1401", "1613", "1622", "1964", "3197"]
    says:
      - "XA_RBROLLBACK: Transaction branch was rolled back"
      - "XA_RBTIMEOUT: Transaction branch was rolled back"
    fault: server
    symptom: true
    en: MySQL rolled a transaction back or could not commit it, as after a time-out or the failure of another branch.
    ja: タイムアウトや他のブランチの失敗などにより、MySQL がトランザクションをロールバックしたか、コミットできませんでした。
    next: mysql -e 'xa recover'
  - codes: ["1020", "3101", "1412", "1615", "3917", "3918", "6494"]
    says:
      - Record has changed since last read
      - Plugin instructed the server to rollback the current transaction
      - Table definition has changed, please retry
      - Prepared statement needs to be re-prepared
    fault: input
    en: One statement conflicted with a concurrent change and can be retried.
    ja: 同時に行われた変更と競合しました。再試行できます。
  - codes: ["3024", "1969", "1317", "1028", "1931", "3699", "4192"]
    says:
      - maximum statement execution time exceeded
      - max_statement_time exceeded
      - Query execution was interrupted
      - MySQLTimeoutException
    fault: server
    symptom: true
    en: A statement ran too long or was killed; locks, load or a bad plan may be the cause.
    ja: SQL の実行が長引いたか、強制終了されました。ロック、高負荷、実行計画の悪化が考えられます。
    next: mysql -e 'show full processlist'
  - codes: ["1021", "1114", "3675", "3873"]
    says:
      - The table '*' is full
      - Disk full (*); waiting for someone to free some space
      - Disk is full writing
      - Got error 28 from storage engine
      - Got error 28 "No space left on device" from storage engine
      - InnoDB*Error number 28 means
      - 表 '*' は満杯です
      - ディスク領域不足です(
      - 4139*The index file for table '*' is full
    fault: volume
    en: MySQL has no room for a table or log, because the volume is full or a temporary or memory table hit its limit.
    ja: ボリュームの容量不足、または一時テーブルやメモリテーブルの上限により、MySQL が書き込めません。
    next: df -h DATADIR
  - codes: [
      "1030", "1004", "1016", "1017", "1018", "1024", "1026", "1036", "1598", "1180", "1019", "1023", "1039", "1086",
      "1098", "1374", "1376", "1534", "1810", "1811", "1878", "3678", "3679", "3680", "3681", "3884"]
    says:
      - Got error * from storage engine
      - Can't create/write to file
      - InnoDB*Operating system error number
      - must be writable*InnoDB
      - InnoDB*must be writable
      - Binary logging not possible
      - --initialize specified but the data directory has files in it
      - Can't create temporary table for ALTER TABLE
      - 1006*Can't create database '*' (errno
      - 1010*Error dropping database (can't rmdir '*', errno
      - 1013*Can't get status of '*' (errno
      - 1015*Can't lock file (errno
      - 1009*Error dropping database (can't delete '*', errno
      - 1011*Error on delete of '*' (errno
      - 4004*Could not open file '*' for error logging
    fault: volume
    en: MySQL cannot use its files because of an I/O error, missing or stray files, or wrong permissions.
    ja: I/O エラー、ファイルの欠落や混入、権限の誤りにより、MySQL がファイルを使用できません。
    next: ls -ld DATADIR
  - codes: [
      "1194", "1195", "1034", "1033", "1712", "1812", "1877", "1244", "1340", "1341", "1342", "1343", "1344", "1392",
      "1602", "1696", "1728", "1805", "1814", "1817", "1863", "1866", "3000", "3605"]
    says:
      - is marked as crashed
      - Incorrect key file for table
      - Database page corruption on disk
      - Tablespace is missing for table
      - InnoDB*Missing FILE_CHECKPOINT
      - InnoDB*is in the future
      - は壊れています。修復が必要です
      - 1012*Can't read record in system table
      - 4064*Table '*' does not exist, but metadata information exists inside
    fault: server
    en: MySQL found a corrupt or missing table, index or redo log.
    ja: MySQL がテーブル、インデックス、REDO ログの破損または欠落を検出しました。
    next: mysql -e 'check table TABLE quick'
  - codes: ["1041", "1037", "1038", "1135", "1206", "3170", "2008", "1202", "1257", "3015", "3044", "3186", "3950"]
    says:
      - Out of sort memory
      - Can't create a new thread (errno
      - total number of locks exceeds the lock table size
      - Cannot allocate memory for the buffer pool
      - MySQL client ran out of memory
      - check if mysqld or some other process uses all available memory
      - 新規にスレッドを作成できません
      - Global connection memory limit * bytes exceeded
      - Connection closed. Connection memory limit * bytes exceeded
    fault: server
    en: MySQL or its client could not get the memory or the thread that it needed.
    ja: MySQL またはそのクライアントが、必要なメモリやスレッドを確保できませんでした。
    next: mysql -e 'show full processlist'
  - codes: ["1461"]
    says:
      - more than max_prepared_stmt_count statements
    fault: server
    en: MySQL holds as many prepared statements as it allows; a client probably does not close them.
    ja: プリペアドステートメント数が上限に達しています。クライアントの解放漏れが考えられます。
    next: mysql -e "show global status like 'Prepared_stmt_count'"
  - codes: ["1637", "1151", "1775", "3985", "6112"]
    says:
      - Too many active concurrent transactions
    fault: server
    en: MySQL has used up an internal resource, such as its slots for concurrent transactions or its transaction numbers.
    ja: 同時実行トランザクションの枠やトランザクション番号など、MySQL の内部リソースが枯渇しています。
    next: mysql -e 'show engine innodb status\G'
  - codes: ["1153", "2020", "1301", "1197", "1104", "1119", "1162", "1260", "1436", "1705", "1713", "1799", "3008", "3068", "3231", "3636", "3684", "3698", "6110"]
    says:
      - packet bigger than 'max_allowed_packet'
      - "Aborted connection * to db: * (Got a packet bigger than"
      - Packet for query is too large
      - PacketTooBigException
      - more than 'max_binlog_cache_size' bytes
      - would examine more than MAX_JOIN_SIZE rows
      - "'max_allowed_packet'よりも大きなパケット"
      - 4120*Max number of duplicate rows in INTERSECT ALL exceeded
      - 4075*OK packet too large
    fault: configuration
    en: A statement or result is larger than a MySQL limit such as max_allowed_packet.
    ja: SQL または結果が、max_allowed_packet などの MySQL の上限を超えています。
    next: mysql -e "show variables like 'max%'"
  - codes: ["1053", "3032", "3168", "6400"]
    says:
      - 1053*Server shutdown in progress
      - "java.sql.*: Server shutdown in progress"
      - ER_SERVER_SHUTDOWN
      - The server is currently in offline mode
      - 1053*サーバーをシャットダウン中です
    fault: server
    en: MySQL is shutting down or has been put offline.
    ja: MySQL がシャットダウン中か、オフラインモードです。
    next: mysqladmin ping
  - codes: ["crash"]
    says:
      - mysqld got signal
      - mariadbd got signal
      - InnoDB*Assertion failure
      - InnoDB*Starting crash recovery
      - InnoDB*Database was not shutdown normally
      - InnoDB*Semaphore wait has lasted
    fault: server
    en: MySQL crashed, hung or was killed, and has to recover before it serves clients.
    ja: MySQL がクラッシュ、ハング、または強制終了しました。リカバリが完了するまで利用できません。
    next: kubectl logs POD --previous
  - codes: ["data-locked"]
    says:
      - Unable to lock ./ibdata1
      - Can't lock aria control file
    fault: server
    en: MySQL will not start because another server holds its data files.
    ja: 別のサーバーがデータファイルを使用中のため、MySQL を起動できません。
    next: kubectl logs POD --previous
  - codes: ["bad-option"]
    says:
      - "[ERROR]*unknown variable '"
      - "[ERROR]*unknown option '"
      - Fatal error in defaults handling
      - Database is uninitialized and password option is not specified
      - Different lower_case_table_names settings
    fault: configuration
    en: MySQL will not start because an option is unknown, invalid or missing.
    ja: オプションが不明、不正、または不足しているため、MySQL を起動できません。
    next: my_print_defaults mysqld
  - codes: ["data-version"]
    says:
      - Invalid MySQL server downgrade
      - Invalid MySQL server upgrade
      - Upgrade after a crash is not supported
      - InnoDB*Unsupported redo log format
    fault: configuration
    en: The data directory was written by a MySQL version that this image cannot take over.
    ja: データディレクトリが、このイメージでは引き継げないバージョンの MySQL で作成されています。
    next: mysqld --version
  - codes: ["1558", "1035", "1112", "1455", "1459", "1682", "1707", "3009", "3189"]
    says:
      - Column count of mysql.* is wrong. Expected
      - Table upgrade required. Please do
    fault: configuration
    en: A table or system table has the format of another MySQL version; an upgrade step or a rebuild is missing.
    ja: テーブルまたはシステムテーブルが、別のバージョンの MySQL の形式のままです。アップグレード手順や再構築が実施されていません。
    next: mysql -e 'select @@version'
  - codes: [
      "1236", "1032", "1593", "1594", "1595", "1872", "13114", "13117", "1189", "1190", "1201", "1218", "1380", "1535",
      "1590", "1597", "1610", "1623", "1677", "1678", "1743", "1744", "1755", "1756", "1789", "1794", "1803", "1864",
      "1871", "1885", "1940", "1942", "1945", "1946", "1950", "1951", "1952", "1955", "3001", "3002", "3030", "3112",
      "3648", "3649", "3725", "3787", "3926", "3927", "3928", "4117", "4188", "6032"]
    says:
      - Got fatal error 1236 from
      - Could not execute *_rows* event on table
      - Error running query, * SQL thread aborted
      - I/O*error connecting to master
      - I/O*error connecting to source
      - I/O*error reconnecting to
      - Relay log read failure
      - Could not find first log file name in binary log index
      - have equal MySQL server
      - Slave SQL thread aborted. Can't execute init_slave query
      - Table structure for binlog event is not compatible with the table definition
      - Broken Partial_rows_log_event stream
      - Error reading GTID state from the binlog
      - Error reading from page number * in binlog file
      - GTID starting position is required on master
      - 4013*Replication cannot start* with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS
      - 4071*Replication cannot start* with GTID_ONLY = 1 as this server uses
      - 4034*Uncompress the compressed binlog failed
      - 4052*A slave with the same server_uuid/server_id as this slave has
    fault: server
    en: MySQL replication has stopped, so the replica serves old data.
    ja: MySQL のレプリケーションが停止しており、レプリカのデータが古くなっています。
    next: mysql -e 'show replica status\G'
  - codes: ["1785", "1786", "1787", "1418", "1665", "3750", "3098", "1661", "1662", "1663", "1664", "1666", "1667", "1844", "1884", "3635", "3748", "3775", "3944", "4112"]
    says:
      - Statement violates GTID consistency
      - This function has none of DETERMINISTIC
      - impossible to write to binary log since
      - Unable to create or change a table without a primary key
      - 4033*Only row based replication supported for bulk operations
      - 4056*Can't execute updates on master with binlog_format != ROW
      - 4088*Sequences requires binlog_format mixed or row
      - 4165*Galera replication not supported
    fault: caller
    en: The statement is not allowed under this server's replication settings.
    ja: このサーバーのレプリケーション設定では実行できない SQL です。
    next: mysql -e 'select @@version, @@binlog_format'
  - codes: ["1047", "3100"]
    says:
      - WSREP has not yet prepared node for application use
      - WSREP*failed to reach primary view
      - It may not be safe to bootstrap the cluster from this node
      - not able to reach a majority of members in the group
      - Member was expelled from the group
      - Error on observer while running replication hook
    fault: server
    en: This Galera or Group Replication node is not part of a majority, so it refuses queries.
    ja: この Galera またはグループレプリケーションのノードは過半数側に属していないため、クエリを拒否しています。
    next: mysql -e "show status like 'wsrep_cluster%'"
  - codes: ["3092", "3094", "3096", "3097", "3191", "3919", "3970", "3974", "3975"]
    says:
      - The server is not configured properly to be an active member of the group
      - The START GROUP_REPLICATION command failed as
    fault: server
    en: This member could not start Group Replication or join its group.
    ja: このメンバーは、グループレプリケーションの開始またはグループへの参加に失敗しました。
    next: mysql -e 'select * from performance_schema.replication_group_members'
  - codes: ["3781", "3782", "3783", "3796", "3797", "3798", "3799"]
    says:
      - while new Group Replication primary member is applying backlog
      - The Group Replication plugin is stopping, therefore new transactions
      - 4094*All queries have been blocked while function
    fault: server
    en: Group Replication holds or refuses transactions because the primary is changing or this member is not in step with the group.
    ja: プライマリの切り替え中か、このメンバーがグループと同期していないため、グループレプリケーションがトランザクションを保留または拒否しています。
    next: mysql -e 'select * from performance_schema.replication_group_members'
  - codes: ["3862", "3633", "3634", "3863", "3864", "3865", "3866", "3867", "3868", "3869", "3870", "3871", "3872", "3874", "3875", "3957"]
    says:
      - "Clone Donor Error:"
    fault: server
    en: Cloning data from another MySQL server failed; the donor may be busy or unreachable, or differ in version or settings.
    ja: 別の MySQL サーバーからのクローンに失敗しました。ドナーが使用中か到達できない、またはバージョンや設定が異なることが考えられます。
    next: mysql -e 'select * from performance_schema.clone_status'
  - codes: ["1429", "1430", "1431", "1434", "1477"]
    says:
      - "Unable to connect to foreign data source:"
    fault: server
    symptom: true
    en: A federated table cannot reach or query the remote server that holds its data.
    ja: FEDERATED テーブルが、データを持つリモートサーバーに接続できないか、クエリに失敗しました。
    next: mysql -e 'show create table TABLE'
  - codes: [
      "1105", "1081", "1181", "1182", "1220", "1296", "1297", "1306", "1307", "1334", "1815", "1939", "2000", "3019",
      "3035", "3036", "3043", "3052", "3053", "3054", "3198", "3200", "3501", "3506", "3507", "3547", "3604", "3687",
      "3885", "3889", "3910", "4186", "6000", "6111"]
    says:
      - 4027*Got an error evaluating stored expression
      - 4028*Got an error when calculating default value
      - 4067*Status error * received from RocksDB
      - 4068*, Status error * received from RocksDB
      - 4087*Sequence '*.*' access error
      - 4076*Missing locale resource in regular expression library
      - 4078*Missing data file in regular expression library
      - 4129*TRX_ID * not found in `mysql.transaction_registry`
    fault: server
    symptom: true
    en: MySQL, a storage engine or a plugin failed with a general error; the rest of the message or the server's log says why.
    ja: MySQL、ストレージエンジン、またはプラグインで汎用のエラーが発生しました。原因はメッセージの続きかサーバーのログを確認してください。
    next: kubectl logs POD
  - codes: ["aurora-failover"]
    says:
      - The active SQL connection has changed due to a connection failure
      - FailoverSuccessSQLException
      - FailoverFailedSQLException
      - Unable to establish SQL connection to the writer instance
    fault: server
    en: The AWS driver lost its Aurora instance and failed over, so open transactions were lost.
    ja: AWS のドライバーが Aurora インスタンスとの接続を失ってフェイルオーバーし、実行中のトランザクションが失われました。
    next: aws rds describe-events --source-type db-cluster
  - codes: ["2003", "2002", "2001", "2004", "2005", "1042", "2070"]
    says:
      - Can't connect to MySQL server on
      - Can't connect to local MySQL server
      - Can't connect to local server through socket
      - Unknown MySQL server host
      - Unable to connect to any of the specified MySQL hosts
    fault: network
    en: The client cannot open a connection to MySQL.
    ja: クライアントが MySQL に接続できません。
    next: mysqladmin -h HOST ping
  - codes: ["2013", "2006", "2055", "2012", "1043", "1152", "1158", "1159", "1160", "1161", "1184", "1927", "1080", "1154", "1155", "1157", "3169"]
    says:
      - MySQL server has gone away
      - Lost connection to MySQL server
      - Lost connection to server during query
      - Communications link failure
      - PROTOCOL_CONNECTION_LOST
      - "[mysql]*unexpected EOF"
      - "[mysql]*invalid connection"
    fault: network
    symptom: true
    en: The connection to MySQL broke, as it does after a restart, a failover, an idle time-out or a network fault.
    ja: MySQL との接続が切れました。再起動、フェイルオーバー、アイドルタイムアウト、ネットワーク障害などで発生します。
    next: mysql -e "show global status like 'Uptime'"
  - codes: ["4031"]
    says:
      - disconnected by the server because of inactivity
      - is longer than the server configured value of 'wait_timeout'
    fault: configuration
    en: The client's pool keeps idle connections for longer than MySQL's wait_timeout allows.
    ja: クライアントのプールが、MySQL の wait_timeout より長くアイドル接続を保持しています。
    next: mysql -e 'select @@wait_timeout'
  - codes: ["2014", "2007", "2027", "2030", "2031", "2034", "2036", "2050", "2053", "2056", "1156", "1243", "1420", "1421", "1835", "2029", "2033", "2035", "2048", "2052", "2057", "2058"]
    says:
      - Commands out of sync
      - Packet sequence number wrong
      - Got packets out of order
      - Unknown prepared statement handler
    fault: caller
    en: The client misuses a MySQL connection, for example by sharing it between threads or forked processes.
    ja: クライアントによる MySQL 接続の使い方が不正です。スレッドやプロセス間での接続の共有などが考えられます。
    next: mysql -e 'show full processlist'
  - codes: ["aborted-connection"]
    says:
      - "Aborted connection * to db:"
      - closing bad idle connection
    fault: normal
    en: A client or a probe went away without closing its connection.
    ja: クライアントまたはプローブが、終了処理をせずに切断しました。
  - codes: ["1094"]
    fault: normal
    en: A client tried to cancel a statement or connection that had already ended.
    ja: クライアントが、既に終了している SQL または接続をキャンセルしようとしました。
  - codes: ["start-up-warning"]
    says:
      - CA certificate ca.pem is self signed
      - Insecure configuration for --pid-file
      - Using a password on the command line interface can be insecure
      - io_uring_queue_init() failed
      - "[Warning]*IP address '*' could not be resolved"
    fault: normal
    en: This is a routine warning from MySQL.
    ja: MySQL の通常の警告です。
