/** The user's access key. It is kept in session storage, so it survives a reload but not the tab. */
import { z } from "zod";

const STORAGE_KEY = "covey-credentials";
/** The address that `covey console` prints. */
const SIGN_IN_LINK = "#/sign-in?";

const schema = z.object({
  accessKeyId: z.string().min(1),
  secretAccessKey: z.string().min(1),
  sessionToken: z.string().optional(),
});

export type Credentials = z.infer<typeof schema>;

export function storedCredentials(): Credentials | undefined {
  return parse(sessionStorage.getItem(STORAGE_KEY) ?? "");
}

/** Also forgets all that pages kept for the previous user. */
export function storeCredentials(credentials: Credentials | undefined): void {
  sessionStorage.clear();
  if (credentials !== undefined)
    sessionStorage.setItem(STORAGE_KEY, new URLSearchParams(Object.entries(credentials)).toString());
}

/** Returns the credentials in the address, if there are any, and removes them from it. */
export function takeCredentialsFromLink(): Credentials | undefined {
  const { hash } = location;
  if (!hash.startsWith(SIGN_IN_LINK)) return undefined;
  history.replaceState(null, "", "#/");
  return parse(hash.slice(SIGN_IN_LINK.length));
}

function parse(form: string): Credentials | undefined {
  return schema.safeParse(Object.fromEntries(new URLSearchParams(form))).data;
}
