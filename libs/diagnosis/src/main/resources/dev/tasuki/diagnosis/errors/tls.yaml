# OpenSSL's verify errors and the TLS alerts of RFC 8446, as OpenSSL, Go, Java, Node.js, Python, curl and .NET word them.
software: TLS
code-forms: ["{}"]
rows:
  - codes: ["CERT_HAS_EXPIRED"]
    says:
      - "certificate has expired"
      - "certificate has expired or is not yet valid"
      - "certificate verify failed: certificate has expired"
      - "SSL certificate problem: certificate has expired"
      - "CertificateExpiredException"
      - "PKIX path validation failed*validity check failed"
      - "NotTimeValid"
    fault: certificate
    en: A certificate in the chain is outside its period of validity, usually because it was not renewed.
    ja: 証明書が有効期間外です。多くの場合、更新漏れが原因です。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["CERT_NOT_YET_VALID"]
    says:
      - "certificate is not yet valid"
      - "certificate verify failed: certificate is not yet valid"
      - "CertificateNotYetValidException"
      - "certificate has expired or is not yet valid: current time * is before"
    fault: certificate
    en: The certificate is not valid yet, or the node's clock is wrong.
    ja: 証明書の有効期間がまだ始まっていないか、ノードの時刻がずれています。
    next: kubectl exec POD -- date -u
  - codes: ["UNABLE_TO_GET_ISSUER_CERT_LOCALLY", "UNABLE_TO_GET_ISSUER_CERT", "UNABLE_TO_VERIFY_LEAF_SIGNATURE", "CERT_UNTRUSTED"]
    says:
      - "unable to get local issuer certificate"
      - "unable to get issuer certificate"
      - "unable to verify the first certificate"
      - "certificate signed by unknown authority"
      - "PKIX path building failed"
      - "unable to find valid certification path"
      - "UntrustedRoot"
      - "PartialChain"
    fault: certificate
    en: The client does not trust the certificate's issuer, or an intermediate certificate is missing.
    ja: 証明書の発行元が信頼されていないか、中間証明書が不足しています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["DEPTH_ZERO_SELF_SIGNED_CERT", "SELF_SIGNED_CERT_IN_CHAIN"]
    says:
      - "Error: self-signed certificate"
      - "Error: self signed certificate"
      - "verify failed: self*signed certificate"
      - "certificate problem: self*signed certificate"
      - "self*signed certificate in certificate chain"
    fault: certificate
    en: The peer presents a self-signed certificate that the client does not trust.
    ja: 接続先が、信頼されていない自己署名証明書を提示しています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["ERR_TLS_CERT_ALTNAME_INVALID", "HOSTNAME_MISMATCH"]
    says:
      - "x509: certificate is valid for"
      - "x509: certificate is not valid for any names"
      - "doesn't contain any IP SANs"
      - "certificate relies on legacy Common Name"
      - "does not match certificate's altnames"
      - "verify failed: Hostname mismatch"
      - "verify failed: IP address mismatch"
      - "no alternative certificate subject name matches"
      - "No subject alternative DNS name matching"
      - "No subject alternative names"
      - "RemoteCertificateNameMismatch"
    fault: certificate
    en: The certificate was not issued for the name that the client connects to.
    ja: 証明書が、接続先のホスト名に対して発行されたものではありません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["CERT_REVOKED"]
    says:
      - "certificate revoked"
      - "certificate has been revoked"
      - "CRL has expired"
      - "unable to get certificate CRL"
    fault: certificate
    en: The certificate is revoked, or its revocation list cannot be used.
    ja: 証明書が失効しているか、失効リストを利用できません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["INVALID_PURPOSE", "INVALID_CA", "PATH_LENGTH_EXCEEDED", "CERT_SIGNATURE_FAILURE", "CERT_CHAIN_TOO_LONG"]
    says:
      - "unsupported certificate purpose"
      - "unsuitable certificate purpose"
      - "certificate specifies an incompatible key usage"
      - "invalid CA certificate"
      - "certificate signature failure"
      - "path length constraint exceeded"
    fault: certificate
    en: The certificate chain is broken or was not issued for this use.
    ja: 証明書チェーンが不正か、この用途向けに発行されていません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["weak-certificate"]
    says:
      - "ee key too small"
      - "ca key too small"
      - "dh key too small"
      - "ca md too weak"
      - "certificate key too weak"
      - "x509: cannot verify signature: insecure algorithm"
      - "Certificates do not conform to algorithm constraints"
    fault: certificate
    en: A key or signature is weaker than the TLS library accepts.
    ja: 鍵または署名の強度が、TLS ライブラリの基準を満たしていません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["verify-failed"]
    says:
      - "certificate verify failed"
      - "tls: failed to verify certificate"
      - "The remote certificate is invalid"
      - "SSLPeerUnverifiedException"
    fault: certificate
    symptom: true
    en: The peer's certificate did not pass verification.
    ja: 接続先の証明書の検証に失敗しました。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["own-certificate-expired"]
    says:
      - "alert certificate expired"
      - "tls: expired certificate"
      - "fatal alert: certificate_expired"
    fault: certificate
    en: The peer rejects this program's certificate as expired.
    ja: このプログラムの証明書が、期限切れとして相手に拒否されています。
    next: kubectl describe pod POD
  - codes: ["own-certificate-rejected"]
    says:
      - "alert bad certificate"
      - "alert unknown ca"
      - "alert certificate unknown"
      - "alert unsupported certificate"
      - "tls: bad certificate"
      - "tls: unknown certificate"
      - "fatal alert: bad_certificate"
      - "fatal alert: unknown_ca"
      - "fatal alert: certificate_unknown"
    fault: certificate
    en: The peer does not accept this program's certificate.
    ja: このプログラムの証明書が相手に受け入れられていません。
    next: kubectl describe pod POD
  - codes: ["certificate-required"]
    says:
      - "alert certificate required"
      - "tls: certificate required"
      - "fatal alert: certificate_required"
      - "client didn't provide a certificate"
      - "peer did not return a certificate"
      - "Empty client certificate chain"
    fault: certificate
    en: The server requires a client certificate, and the client sent none.
    ja: サーバーが要求するクライアント証明書が送られていません。
    next: kubectl describe pod POD
  - codes: ["key-mismatch"]
    says:
      - "key values mismatch"
      - "KEY_VALUES_MISMATCH"
      - "private key does not match public key"
    fault: certificate
    en: The private key does not belong to the certificate.
    ja: 秘密鍵と証明書の組み合わせが一致しません。
    next: kubectl describe pod POD
  - codes: ["unreadable-certificate"]
    says:
      - "failed to find any PEM data"
      - "PEM routines*no start line"
      - "[SSL] PEM lib"
      - "x509: malformed certificate"
      - "keystore password was incorrect"
      - "Keystore was tampered with"
      - "Invalid keystore format"
      - "trustAnchors parameter must be non-empty"
      - "error setting certificate"
      - "Could not find a suitable TLS CA certificate bundle"
    fault: certificate
    en: A certificate, key or trust store is missing or cannot be read.
    ja: 証明書、鍵、またはトラストストアが存在しないか、読み込めません。
    next: kubectl describe pod POD
  - codes: ["WRONG_VERSION_NUMBER", "ERR_SSL_WRONG_VERSION_NUMBER"]
    says:
      - "wrong version number"
      - "packet length too long"
      - "first record does not look like a TLS handshake"
      - "server gave HTTP response to HTTPS client"
      - "Unsupported or unrecognized SSL message"
      - "NotSslRecordException"
      - "Cannot determine the frame size"
    fault: configuration
    en: One side uses TLS and the other does not, so the scheme or port is wrong.
    ja: 片側だけが TLS を使っています。スキームまたはポートの設定が誤っています。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["nothing-in-common"]
    says:
      - "alert protocol version"
      - "alert handshake failure"
      - "alert insufficient security"
      - "alert no application protocol"
      - "no shared cipher"
      - "no protocols available"
      - "tls: protocol version not supported"
      - "remote error: tls: handshake failure"
      - "fatal alert: protocol_version"
      - "fatal alert: handshake_failure"
      - "No appropriate protocol"
      - "no cipher suites in common"
      - "unsafe legacy renegotiation disabled"
    fault: configuration
    en: The two sides cannot agree on a TLS version, cipher or other handshake setting.
    ja: TLS のバージョンや暗号スイートなどの設定が、双方で合っていません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["unrecognized-name"]
    says:
      - "tlsv1 unrecognized name"
      - "tls: unrecognized name"
      - "fatal alert: unrecognized_name"
    fault: configuration
    en: The server has no certificate for the name that the client sends (SNI).
    ja: クライアントが指定した名前 (SNI) の証明書がサーバーにありません。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["peer-error"]
    says:
      - "alert internal error"
      - "remote error: tls: internal error"
      - "fatal alert: internal_error"
      - "alert decode error"
      - "alert decrypt error"
      - "alert illegal parameter"
      - "alert unexpected message"
      - "bad record mac"
    fault: network
    en: The TLS connection broke on a corrupt record or an error in the peer.
    ja: レコードの破損または相手側のエラーで、TLS 接続が切れました。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
  - codes: ["handshake-interrupted"]
    says:
      - "TLS handshake timeout"
      - "The handshake operation timed out"
      - "Remote host terminated the handshake"
      - "disconnected before secure TLS connection was established"
      - "EOF occurred in violation of protocol"
      - "SSL_ERROR_SYSCALL"
      - "The SSL connection could not be established"
    fault: network
    en: The TLS connection timed out or was closed unexpectedly.
    ja: TLS 接続がタイムアウトしたか、途中で切断されました。
    next: openssl s_client -connect HOST:PORT -servername HOST -showcerts </dev/null
