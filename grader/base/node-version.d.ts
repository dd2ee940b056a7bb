export declare const NODE_VERSION: number;
export declare const NODE_TARGET: string;
