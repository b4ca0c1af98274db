/**
 * Variables that hold an unencrypted secret, and others that only look so. All values are made up.
 * Those with a known shape are put together here, so that scanners do not take this file for a leak.
 */

/** A variable, and the text that must not be published if it is not `mark`. */
export type Form = readonly [title: string, name: string, value: unknown, hidden?: string];

export const mark = 's3cr';

const filler = (length: number, alphabet = 'Tq7Lm2Xv9Kd4'): string =>
  (mark + alphabet.repeat(length)).slice(0, length);
const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');
const base64url = (text: string): string => Buffer.from(text).toString('base64url');
const wrap = (text: string): string => `${text.replace(/.{64}(?!$)/g, '$&\n')}\n`;
const armour = (kind: string, body: string): string =>
  `-----BEGIN ${kind}-----\n${body}-----END ${kind}-----\n`;
const token = (...pieces: readonly string[]): string => pieces.join('');

const secretKind = ['PRIVATE', 'KEY'].join(' ');
const body = wrap(`MIIE${filler(64).repeat(3)}`);
export const privateKey = armour(secretKind, body);
const certificate = armour('CERTIFICATE', wrap(base64(`0\x82\x03\x100\x82${'public'.repeat(30)}`)));
const encodedKey = base64(privateKey);
const bareKey = base64(`0\x82\x04\xbd\x02\x01\x000\r${filler(120)}`);
const login = base64(`app:${filler(12)}`);
const dockerConfig = base64(JSON.stringify({ auths: { hub: { password: filler(20) } } }));
const jwt = [base64url('{"alg":"HS256"}'), base64url('{"sub":"app"}'), filler(43)].join('.');

// prettier-ignore
export const secretForms: readonly Form[] = [
  ['a PKCS #8 key', 'tls_key', privateKey],
  ['an RSA key with headers', 'x', armour(`RSA ${secretKind}`, `Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n${body}`)],
  ['an encrypted key', 'x', armour(`ENCRYPTED ${secretKind}`, body)],
  ['an OpenSSH key', 'x', armour(`OPENSSH ${secretKind}`, wrap(base64('openssh-key-v1\0') + filler(200)))],
  ['a PGP key', 'x', armour(`PGP ${secretKind} BLOCK`, `\nlQOY${body}=AbCd\n`)],
  ['an OpenVPN key', 'x', armour('OpenVPN Static key V1', `${filler(32)}\n`)],
  ['a key after its certificate', 'bundle', certificate + privateKey],
  ['a key on one line', 'x', privateKey.replaceAll('\n', ' ')],
  ['a key without its last line', 'x', privateKey.slice(0, 150)],
  ['a key in JSON text', 'x', JSON.stringify({ type: 'service_account', pem: privateKey })],
  ['a PuTTY key', 'x', `PuTTY-User-Key-File-3: ssh-ed25519\nPublic-Lines: 1\nAAAA\nPrivate-Lines: 1\n${filler(48)}\nPrivate-MAC: 00\n`],
  ['an age key', 'x', token('AGE-SECRET', '-KEY-1', 'Q7LM2XV9'.repeat(7)), 'Q7LM2XV9'],
  ['a WireGuard file', 'x', `[Interface]\nPrivateKey = ${filler(43)}=\nListenPort = 51820\n`],
  ['a key in Base64', 'x', encodedKey, encodedKey.slice(44, 60)],
  ['a key in wrapped Base64', 'x', wrap(encodedKey), encodedKey.slice(70, 86)],
  ['a key without its armour', 'x', bareKey, bareKey.slice(16, 32)],
  ['a JSON file in Base64', 'x', dockerConfig, dockerConfig.slice(40, 56)],

  ['a token of GitHub', 'x', token('gh', 'p_', filler(36))],
  ['a fine-grained token of GitHub', 'x', token('github', '_pat_', filler(82))],
  ['a token of GitLab', 'x', token('gl', 'pat-', filler(20))],
  ['a token of a GitLab runner', 'x', token('gl', 'rt-', filler(20))],
  ['a token of Slack', 'x', token('xo', 'xb-', '1234567890-1234567890-', filler(24))],
  ['an access key of AWS', 'x', token('AK', 'IA', 'Q7LM2XV4'.repeat(2)), 'Q7LM2XV4'],
  ['a key of Google', 'x', token('AI', 'za', filler(35))],
  ['a key of Stripe', 'x', token('sk', '_live_', filler(24))],
  ['a key of SendGrid', 'x', token('S', 'G.', filler(22), '.', filler(43))],
  ['a key of OpenAI', 'x', token('sk', '-', filler(20), 'T3Blbk', 'FJ', filler(20))],
  ['a token of npm', 'x', token('np', 'm_', filler(36))],
  ['a token of HashiCorp Vault', 'x', token('hv', 's.', filler(95))],
  ['a token of DigitalOcean', 'x', token('do', 'p_v1_', filler(64))],
  ['a key of Tailscale', 'x', token('ts', 'key-auth-', filler(12), '-', filler(32))],
  ['a token of Docker Hub in a command', 'x', token('echo dckr', '_pat_', filler(27), ' | login')],
  ['a JSON Web Token', 'x', jwt],

  ['an item of an environment', 'x', ['TZ=UTC', 'POSTGRES_PASSWORD=s3cr']],
  ['an item with spaces', 'x', ['DB_PASS=one two s3cr']],
  ['an environment file', 'x', 'TZ=UTC\nexport API_TOKEN="one s3cr"\nLANG=C\n'],
  ['a unit of systemd', 'x', '[Service]\nEnvironment="DB_PASSWORD=one s3cr"\n'],
  ['an INI file', 'x', '[client]\nuser = app\npassword = s3cr\n'],
  ['a YAML file', 'x', 'db:\n  user: app\n  password: s3cr\n'],
  ['a YAML file with a list', 'x', 'tokens:\n  - s3cr\n'],
  ['JSON text', 'x', '{"user":"app","password":"s3cr"}'],
  ['XML text', 'x', '<server><password>s3cr</password></server>'],
  ['a PHP constant', 'x', "define('DB_PASSWORD', 's3cr');"],
  ['a PHP array', 'x', "['user' => 'app', 'password' => 's3cr']"],
  ['a Ruby setting', 'x', `rails['smtp_password'] = "s3cr"`],
  ['a directive of Redis', 'x', 'port 6379\nrequirepass s3cr\n'],
  ['a directive of keepalived', 'x', 'authentication {\n  auth_pass s3cr\n}\n'],
  ['a directive of msmtp', 'x', 'user app\npassword s3cr\n'],
  ['a netrc file', 'x', 'machine hub login app password s3cr'],
  ['a statement of MySQL', 'x', "CREATE USER app IDENTIFIED BY 's3cr'"],
  ['a statement of PostgreSQL', 'x', "ALTER ROLE app WITH PASSWORD 's3cr'"],
  ['a flag with an equals sign', 'x', 'backup --password=s3cr --all'],
  ['a flag with a space', 'x', 'agent --token s3cr --all'],
  ['a flag in a list', 'x', ['agent', '--api-key', 's3cr']],
  ['a property of Java', 'x', '-Xmx1g -Djavax.net.ssl.keyStorePassword=s3cr'],
  ['a variable of a container', 'x', 'docker run -e DB_PASSWORD=s3cr app'],
  ['a command of MySQL', 'x', 'mysqldump -u root -ps3cr shop'],
  ['a command of curl', 'x', 'curl -s -u app:s3cr https://hub.invalid'],
  ['a command of Samba', 'x', 'smbclient //files/shop -U app%s3cr'],
  ['a command of sshpass', 'x', 'sshpass -p s3cr ssh db'],
  ['an assignment before a command', 'x', `PGPASSWORD='a "b'\\''s s3cr' psql shop`],
  ['an assignment with an open quote', 'x', "PGPASSWORD=it's s3cr psql shop"],
  ['a flag with escaped spaces', 'x', 'backup --password a\\ s3cr --all'],
  ['a login of curl with spaces', 'x', "curl -u 'app:a s3cr' https://hub.invalid"],
  ['the output of echo', 'x', 'echo password=a s3cr > /etc/app'],
  ['a here-document', 'x', 'cat > /etc/app <<EOF\nuser=app password=a s3cr\nEOF\n'],
  ['the input of chpasswd', 'x', "echo 'bob:a s3cr' | chpasswd"],
  ['the input of passwd', 'x', 'echo s3cr | passwd --stdin bob'],
  ['a command of mysqladmin', 'x', "mysqladmin -u root password 'a s3cr'"],
  ['a command of htpasswd', 'x', 'htpasswd -bc /etc/users bob s3cr'],
  ['a command of RabbitMQ', 'x', 'rabbitmqctl add_user bob s3cr'],
  ['a short token in a URL', 'x', 'https://s3cr@git.invalid/shop'],
  ['a setting with an unknown value', 'x', 'passwd: files s3cr'],
  ['a template with a written password', 'x', 'backup --password=s3cr {{ inventory_hostname }}'],

  ['a URL', 'x', 'postgres://app:s3cr@db/shop'],
  ['a connection string of ADO.NET', 'x', 'Server=db;User Id=app;Password=one s3cr;Encrypt=true'],
  ['a connection string of libpq', 'x', 'host=db user=app password=s3cr sslmode=require'],
  ['a connection string of Go', 'x', 'app:s3cr@tcp(db:3306)/shop'],
  ['a connection string of Azure', 'x', `AccountName=app;AccountKey=${filler(86)}==`],
  ['a connection string of ODBC', 'x', 'Uid=app;Pwd={one;two=s3cr};'],
  ['a connection string of Oracle', 'x', 'jdbc:oracle:thin:app/s3cr@db:1521:shop'],
  ['a signed URL', 'x', `https://files.invalid/a?sv=2020&sig=${filler(40)}`],

  ['a name and a value', 'x', [{ name: 'TZ', value: 'UTC' }, { name: 'DB_PASSWORD', value: 's3cr' }]],
  ['a value and a name', 'x', [{ value: 's3cr', name: 'DB_PASSWORD' }]],
  ['a key and a value', 'x', [{ key: 'api.token', value: 's3cr' }]],
  ['an option and a value', 'x', { section: 'db', option: 'password', value: 's3cr' }],
  ['a parameter of CloudFormation', 'x', [{ ParameterKey: 'DBPassword', ParameterValue: 's3cr' }]],
  ['a name and a value in a manifest', 'x', 'env:\n- name: DB_PASSWORD\n  value: s3cr\n'],

  ['a header in a command', 'x', 'curl -H "Authorization: Bearer s3cr" https://hub.invalid'],
  ['a header in a map', 'x', { Authorization: 'Bearer s3cr' }],
  ['a header of nginx', 'x', `proxy_set_header Authorization "Basic ${login}";`, login],
  ['a header with a key', 'x', ['X-Api-Key: s3cr']],
  ['the value of a header', 'x', `Bearer ${filler(20)}`],
  ['the value of a header with a login', 'x', `Basic ${login}`, login],
  ['a webhook of Slack', 'x', token('https://hooks.', 'slack.com/services/T0000/B0000/', filler(24))],
  ['a webhook of Discord', 'x', token('https://discord.com/api/', 'webhooks/1234/', filler(68))],
  ['a webhook of Teams', 'x', token('https://a.webhook.', 'office.com/webhookb2/1@2/IncomingWebhook/', filler(32))],
  ['a webhook of Mattermost', 'x', `https://chat.invalid/hooks/${filler(26)}`],
  ['a bot of Telegram', 'x', token('https://api.telegram.org/bot123456789:', 'AA', filler(33), '/send')],

  ['a hash of crypt', 'x', token('$6', '$rounds=5000$pinch$', filler(86))],
  ['a hash of yescrypt', 'x', token('$y', '$j9T$pinch$', filler(43))],
  ['a hash of Argon2', 'x', token('$argon2', 'id$v=19$m=65536,t=3,p=4$pinch$', filler(43))],
  ['a line of htpasswd', 'x', [token('ann:$2y', '$10$', filler(53))]],
  ['a hash of LDAP', 'x', token('{SS', 'HA}', filler(32))],

  ['a joined name', 'dbpass', 's3cr'],
  ['a joined name with a number', 'dbpass', 7351928, '7351928'],
  ['a name of LDAP', 'ldap_bindpw', 's3cr'],
  ['a name of Redis', 'redis_requirepass', 's3cr'],
  ['a name of WireGuard', 'wg_privkey', 's3cr'],
  ['a salt', 'nonce_salt', 's3cr'],
  ['the password of a proxy', 'yum_proxy_pass', 's3cr'],
  ['a variable of a vault', 'vault_smtp_user', 's3cr'],
  ['a URL in a vault', 'vault_alerts', 'https://chat.invalid/s3cr'],
  ['a map in a vault', 'vault_db_users', { shop: 's3cr' }],
];

// prettier-ignore
export const publicForms: readonly Form[] = [
  ['a certificate', 'tls_cert', certificate],
  ['a certificate in Base64', 'ca_data', base64(certificate)],
  ['a public key', 'x', armour('PUBLIC KEY', body)],
  ['a public key of PGP', 'x', armour('PGP PUBLIC KEY BLOCK', body)],
  ['a public key of OpenSSH', 'ssh_key', `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5${filler(48)} ann@laptop`],
  ['a peer of WireGuard', 'x', `[Peer]\nPublicKey = ${filler(43)}=\n`],
  ['a public key of WireGuard', 'wg_pubkey', `${filler(43)}=`],
  ['a recipient of age', 'x', `age1${filler(58)}`],
  ['a publishable key of Stripe', 'x', token('pk', '_live_', filler(24))],
  ['the first line of a key', 'marker', `-----BEGIN ${secretKind}-----`],
  ['a checksum', 'x', `sha256:${'9f86d081'.repeat(8)}`],
  ['the path of a key', 'tls_key', '/etc/ssl/private/site.key'],
  ['the path of a key under a telling name', 'ssl_privkey', '/etc/ssl/privkey.pem'],
  ['the file name of a key', 'ssl_privkey', 'privkey.pem'],
  ['the settings of sshd', 'x', 'PasswordAuthentication no\nPermitEmptyPasswords no\nPermitRootLogin prohibit-password\n'],
  ['an option of ssh', 'x', '-o PasswordAuthentication=no -o PreferredAuthentications=password -p 22'],
  ['a named setting of sshd', 'x', [{ key: 'PasswordAuthentication', value: 'no' }]],
  ['a length', 'password_min_length', 8],
  ['a length in a file', 'x', 'PASS_MAX_DAYS 90\nPASS_WARN_AGE=7\npassword_min_length: 8\n'],
  ['a rule of sudo', 'x', '%admin ALL=(ALL) NOPASSWD: ALL'],
  ['a rule of sudo without a space', 'x', 'deploy ALL=(root) NOPASSWD:RESTART, PASSWD: ALL'],
  ['an option of the module user', 'x', { update_password: 'always' }],
  ['a switch of nginx', 'x', 'server_tokens on;'],
  ['other databases of NSS', 'x', 'passwd: sss [NOTFOUND=return] files'],
  ['the user in a URL', 'x', 'https://git@git.invalid/shop'],
  ['the pattern of a line', 'x', '^password=.*'],
  ['a rule of PAM', 'x', 'password requisite pam_pwquality.so retry=3'],
  ['the databases of NSS', 'x', 'passwd: files systemd\ngroup: files\n'],
  ['the file of a password', 'x', ['POSTGRES_PASSWORD_FILE=/run/secrets/db', '--password-file', 'db.txt']],
  ['a reference to the environment', 'x', ['PASSWORD=${DB_PASSWORD}', 'TOKEN=$TOKEN', 'login --token "$(cat t)"']],
  ['a reference in a header', 'x', 'curl -H "Authorization: Bearer $TOKEN" https://hub.invalid'],
  ['a reference in a template', 'x', 'backup --password={{ word }} --token {{ other }}'],
  ['an empty password', 'x', 'PASSWORD=\nUSER=app\n'],
  ['a flag without a value', 'x', 'mysql --password --host db -p shop'],
  ['a flag that asks', 'x', 'ansible-playbook --ask-become-pass site.yml --no-password shop'],
  ['a switch', 'x', 'serve --use-token=true'],
  ['the user of a container', 'x', 'docker run -u 1000:1000 -p80:80 -v ./secret:/secret:ro hub/token:1.2'],
  ['the address of a secret', 'x', 'arn:aws:secretsmanager:eu-west-1:1:secret:shop'],
  ['a short sentence', 'x', ['Token expired', 'Password required', 'Basic authentication', 'secret santa']],
  ['a sentence', 'x', 'Change your password regularly. Basic authentication and Bearer tokens are off.'],
  ['a name and an ordinary value', 'x', [{ name: 'TZ', value: 'UTC' }, { name: 'DB_PASSWORD', from: 'db' }]],
  ['the address of a hook', 'x', 'https://ci.invalid/hooks/deploy-to-production'],
  ['a name that starts like a token', 'x', ['sk-learn-pipeline-for-the-nightly-build', 'npm_config_registry']],
  ['an upstream of nginx', 'nginx_proxy_pass', 'backend'],
  ['an upstream in a site', 'x', [{ proxy_pass: 'app:8080' }, { fastcgi_pass: 'php' }]],
  ['a directive of nginx', 'x', 'location / {\n  proxy_pass http://app;\n  uwsgi_pass django;\n}\n'],
  ['a word that ends in pass', 'cache_bypass', 'cookie'],
  ['the settings of SaltStack', 'salt', { master: 'salt1', salt_version: 'latest' }],
  ['a switch of HashiCorp Vault', 'vault_tls_disable', 'true'],
  ['the address of HashiCorp Vault', 'vault_api_addr', 'https://vault.invalid:8200'],
  ['a setting of HashiCorp Vault', 'vault_log_level', 'info'],
];
