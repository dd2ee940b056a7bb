/** Gives each Raft role the same colour in all figures. */
export const ROLE_FILLS = { follower: 'plain', candidate: 4, leader: 'good' } as const;
