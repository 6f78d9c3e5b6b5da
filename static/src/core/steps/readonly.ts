/** Recognizes shell lines that only look at a cluster, so that looking around does not count as leaving a lesson. */

const READERS = [
  /^lab (why|status|members|logs|alerts|metrics|wait|until|help)\b/,
  /^etcdctl (--\S+ )*(get|version|help|member list|alarm list|endpoint \w+|lease (list|timetolive))( |$)/,
  /^kubectl (get|describe|logs|explain|version|api-resources|cluster-info)( |$)/,
  /^systemctl (status|cat|is-active|is-enabled)( |$)/,
  /^crictl (ps|pods|logs|inspect)( |$)/,
  /^(cat|clear|column|cut|df|du|echo|grep|head|help|history|jq|ls|man|pwd|sleep|tail|wc|which|whoami)( |$)/,
  /^(etcdctl|etcdutl|kubectl|kubeadm|lab)( [a-z-]+)*? (--help|-h)$/,
  /^(etcdctl|etcdutl|kubectl|kubeadm|lab|date|env|hostname|id|uname)$/,
];

/** Variables that are set for one command. */
const ENVIRONMENT = /^(\w+=[^\s'"]* )+/;
const DISCARDED_OUTPUT = /\d?> ?(\/dev\/null|&\d)/g;
/** Redirections, background jobs, substitutions and unfinished lines can do anything. */
const OTHER_EFFECTS = /[<>&`\\]|\$[({]/;

/** Reports whether a line certainly changes nothing. It returns false for whatever it does not know. */
export function isReadOnly(line: string): boolean {
  const text = line.replace(DISCARDED_OUTPUT, "");
  const closed = ["'", '"'].every((quote) => text.split(quote).length % 2 === 1);
  const commands = text.split(/[|;]/).map((command) => command.trim().replace(/\s+/g, " ").replace(ENVIRONMENT, ""));
  return closed && !OTHER_EFFECTS.test(text) && commands.every((one) => READERS.some((reader) => reader.test(one)));
}
